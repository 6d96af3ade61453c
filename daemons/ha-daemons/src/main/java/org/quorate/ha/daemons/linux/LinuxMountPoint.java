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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.quorate.ha.spi.MountPoint;
import org.quorate.ha.store.PveMount;

/** The mount point of the cluster file system as the HA daemons reach it. Any thread may call it. */
public final class LinuxMountPoint implements MountPoint {
    private static final Path LOCAL = Path.of(PveMount.LOCAL_LINK);

    private final Path mount;

    public LinuxMountPoint(Path mount) {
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
    public Optional<byte[]> read(String path) throws IOException {
        try {
            return Optional.of(Files.readAllBytes(mount.resolve(path)));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Long> modificationTime(String path) throws IOException {
        try {
            return Optional.of(Files.getLastModifiedTime(mount.resolve(path)).to(TimeUnit.SECONDS));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    @Override
    public void setModificationTime(String path, long seconds) throws IOException {
        Files.setLastModifiedTime(mount.resolve(path), FileTime.from(seconds, TimeUnit.SECONDS));
    }

    @Override
    public String temporaryPath(String path) {
        return path + ".tmp." + ProcessHandle.current().pid();
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        Files.write(mount.resolve(path), content);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(mount.resolve(from), mount.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void deleteIfExists(String path) throws IOException {
        Files.deleteIfExists(mount.resolve(path));
    }

    @Override
    public boolean createDirectory(String path) throws IOException {
        try {
            Files.createDirectory(mount.resolve(path));
            return true;
        } catch (FileAlreadyExistsException exists) {
            return false;
        }
    }

    @Override
    public void requireMount() throws IOException {
        if (!Files.isSymbolicLink(mount.resolve(LOCAL))) {
            throw notMounted();
        }
    }

    /** Looks for the file and for the sign of the mount through one descriptor, so that both answers are of the same file system. */
    @Override
    public boolean confirmAbsence(String path) throws IOException {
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

    @Override
    public String describeFailure(String verb, String path, IOException cause) {
        String reason = switch (cause) {
            case AccessDeniedException _ -> "Permission denied";
            case NoSuchFileException _ -> "No such file or directory";
            case FileSystemException e when e.getReason() != null -> e.getReason();
            case FileSystemException e -> e.toString();
            default -> String.valueOf(cause.getMessage());
        };
        return "cannot " + verb + " '" + mount.resolve(path) + "' - " + reason;
    }
}
