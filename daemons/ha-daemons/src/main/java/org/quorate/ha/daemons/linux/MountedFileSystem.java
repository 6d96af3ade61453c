package org.quorate.ha.daemons.linux;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;

/**
 * The cluster file system through its mount, Quorate's or Proxmox's. Any thread may call it.
 *
 * <p>While pmxcfs restarts, the mount point is an ordinary empty directory. This class never takes that for a cluster
 * without files, and never creates a lock in it.
 */
public final class MountedFileSystem implements ClusterFileSystem {
    /** This link exists exactly while the file system is mounted (spec 70 §3.2). */
    private static final Path LOCAL = Path.of("local");

    private static final int READ_ATTEMPTS = 5;

    @FunctionalInterface
    private interface Access<T> {
        T to(Path file) throws IOException;
    }

    private final Path mount;

    public MountedFileSystem(Path mount) {
        this.mount = mount;
    }

    /** Returns whether the file system is mounted and has quorum. */
    public boolean isQuorate() {
        try {
            return Files.getPosixFilePermissions(mount.resolve(LOCAL), NOFOLLOW_LINKS)
                    .contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException notMounted) {
            return false;
        }
    }

    @Override
    public Optional<String> read(String path) {
        return ifPresent("read", path, MountedFileSystem::readWhole).map(SurrogateEscape::decode);
    }

    /** A file that another node replaces between two system calls would be read as a mixture of both versions. */
    private static byte[] readWhole(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
            byte[] again = Files.readAllBytes(file);
            if (Arrays.equals(content, again)) {
                return content;
            }
            content = again;
        }
        throw new IOException("the file keeps changing");
    }

    @Override
    public OptionalLong modificationTime(String path) {
        return ifPresent("examine", path, Files::getLastModifiedTime)
                .map(time -> OptionalLong.of(time.to(TimeUnit.SECONDS)))
                .orElse(OptionalLong.empty());
    }

    @Override
    public void write(String path, String content) {
        change("write", path, file -> {
            Path temporary = Path.of(file + ".tmp." + ProcessHandle.current().pid());
            try {
                Files.write(temporary, SurrogateEscape.encode(content));
                return Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException failure) {
                try {
                    Files.deleteIfExists(temporary);
                } catch (IOException alsoFailed) {
                    failure.addSuppressed(alsoFailed);
                }
                throw failure;
            }
        });
    }

    @Override
    public void rename(String from, String to) {
        change("rename", from, file -> Files.move(file, mount.resolve(to), StandardCopyOption.ATOMIC_MOVE));
    }

    @Override
    public void delete(String path) {
        change("delete", path, Files::deleteIfExists);
    }

    @Override
    public boolean createDirectory(String path) {
        return change("create", path, directory -> {
            try {
                Files.createDirectory(directory);
                return true;
            } catch (FileAlreadyExistsException exists) {
                return false;
            }
        });
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        change(
                "set the time of",
                path,
                file -> Files.setLastModifiedTime(file, FileTime.from(seconds, TimeUnit.SECONDS)));
    }

    private <T> T change(String verb, String path, Access<T> access) {
        try {
            requireMount();
            T result = access.to(mount.resolve(path));
            requireMount();
            return result;
        } catch (IOException e) {
            throw failure(verb, path, e);
        }
    }

    private <T> Optional<T> ifPresent(String verb, String path, Access<T> access) {
        try {
            requireMount();
            try {
                return Optional.of(access.to(mount.resolve(path)));
            } catch (NoSuchFileException _) {
                return isAbsentFromMount(path) ? Optional.empty() : Optional.of(access.to(mount.resolve(path)));
            }
        } catch (IOException e) {
            throw failure(verb, path, e);
        }
    }

    private void requireMount() throws IOException {
        if (!Files.isSymbolicLink(mount.resolve(LOCAL))) {
            throw notMounted();
        }
    }

    /** Looks for the file and for the sign of the mount through one descriptor, so that both answers are of the same file system. */
    private boolean isAbsentFromMount(String path) throws IOException {
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(mount)) {
            SecureDirectoryStream<Path> top = (SecureDirectoryStream<Path>) stream;
            boolean isAbsent = attributes(top, Path.of(path)).isEmpty();
            if (attributes(top, LOCAL)
                    .filter(BasicFileAttributes::isSymbolicLink)
                    .isEmpty()) {
                throw notMounted();
            }
            return isAbsent;
        }
    }

    private static Optional<BasicFileAttributes> attributes(SecureDirectoryStream<Path> top, Path path)
            throws IOException {
        try {
            return Optional.of(top.getFileAttributeView(path, BasicFileAttributeView.class, NOFOLLOW_LINKS)
                    .readAttributes());
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    private static IOException notMounted() {
        return new IOException("the cluster file system is not mounted");
    }

    private HaException failure(String verb, String path, IOException cause) {
        String reason = switch (cause) {
            case AccessDeniedException _ -> "Permission denied";
            case NoSuchFileException _ -> "No such file or directory";
            case FileSystemException e when e.getReason() != null -> e.getReason();
            case FileSystemException e -> e.toString();
            default -> String.valueOf(cause.getMessage());
        };
        return new HaException("cannot " + verb + " '" + mount.resolve(path) + "' - " + reason, cause);
    }
}
