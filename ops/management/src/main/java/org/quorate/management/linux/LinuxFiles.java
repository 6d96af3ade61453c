package org.quorate.management.linux;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.host.StandardPaths;
import org.quorate.management.spi.FileAccess;
import org.quorate.posix.Errno;
import org.quorate.posix.file.DurableFile;
import org.quorate.posix.file.ExclusiveFileLock;

/** The files of this machine. */
final class LinuxFiles implements FileAccess {
    private static final int ENOTDIR = 20;

    @Override
    public Optional<Status> status(Path path, boolean followsLinks) throws IOException {
        PosixFileAttributes found;
        try {
            if (followsLinks && isMissing(path)) {
                return Optional.empty();
            }
            found = followsLinks
                    ? Files.readAttributes(path, PosixFileAttributes.class)
                    : Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        } catch (FileSystemException e) {
            if (e instanceof NoSuchFileException || meansAbsent(e.getReason())) {
                return Optional.empty();
            }
            throw e;
        }
        return Optional.of(new Status(
                typeOf(found),
                found.size(),
                found.lastModifiedTime(),
                found.permissions().contains(PosixFilePermission.OWNER_WRITE)));
    }

    /**
     * Returns whether an error means that the file is absent. Java reports these errors only by libc's translated text.
     * A FUSE mount answers with the last two when its daemon has died.
     */
    private static boolean meansAbsent(@Nullable String reason) {
        return IntStream.of(ENOTDIR, Errno.ENOTCONN, Errno.ECONNABORTED)
                .anyMatch(errno -> Errno.localizedText(errno).equals(reason));
    }

    /** The agent polls for many files that rarely exist, and the exception for a missing one costs more than this extra call. */
    private static boolean isMissing(Path path) throws IOException {
        return path.getFileSystem().provider().readAttributesIfExists(path, BasicFileAttributes.class) == null;
    }

    private static Type typeOf(PosixFileAttributes found) {
        if (found.isRegularFile()) {
            return Type.FILE;
        }
        if (found.isDirectory()) {
            return Type.DIRECTORY;
        }
        return found.isSymbolicLink() ? Type.LINK : Type.OTHER;
    }

    @Override
    public byte[] read(Path file) throws IOException {
        return Files.readAllBytes(file);
    }

    @Override
    public byte[] bytes(Path file) throws IOException {
        return isMissing(file) ? new byte[0] : FileAccess.super.bytes(file);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return sorted(entries);
        }
    }

    @Override
    public List<Path> walk(Path top) throws IOException {
        if (!hasEntry(top)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(top)) {
            return sorted(all);
        }
    }

    private static List<Path> sorted(Stream<Path> paths) throws IOException {
        try {
            return paths.sorted().toList();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    @Override
    public Path readLink(Path link) throws IOException {
        return Files.readSymbolicLink(link);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return Files.getFileStore(path).getUsableSpace();
    }

    @Override
    public void write(Path file, byte[] content) throws IOException {
        Files.write(file, content);
    }

    @Override
    public void replace(Path file, byte[] content, String mode) throws IOException {
        DurableFile.replace(file, content, mode);
    }

    @Override
    public void discardUnfinished(Path file) throws IOException {
        DurableFile.discardUnfinished(file);
    }

    @Override
    public void createFile(Path file) throws IOException {
        Files.createFile(file);
        syncNames(file);
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory);
        syncNames(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (isOnDisk(directory)) {
            DurableFile.createDirectories(directory);
        } else {
            Files.createDirectories(directory);
        }
    }

    @Override
    public void createPrivateDirectories(Path directory) throws IOException {
        DurableFile.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    @Override
    public void createLink(Path link, Path target) throws IOException {
        Files.createSymbolicLink(link, target);
        syncNames(link);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncNames(to, from);
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        if (isOnDisk(to)) {
            sync(to);
        }
        syncNames(to, from);
    }

    @Override
    public void setMtime(Path path, FileTime time) throws IOException {
        Files.setLastModifiedTime(path, time);
    }

    @Override
    public void delete(Path path) throws IOException {
        Files.delete(path);
        syncNames(path);
    }

    @Override
    public void sync(Path path) throws IOException {
        DurableFile.sync(path);
    }

    /** A sync in {@code /etc/pve} waits for other nodes, which a lock or a single step must never do. */
    private static boolean isOnDisk(Path path) {
        return !path.toAbsolutePath().normalize().startsWith(StandardPaths.ETC_PVE);
    }

    private static void syncNames(Path... paths) throws IOException {
        // An interrupted command still cleans up, but a channel fails in a thread that is marked as interrupted.
        boolean wasInterrupted = Thread.interrupted();
        try {
            for (Path path : paths) {
                if (isOnDisk(path)) {
                    DurableFile.syncName(path);
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public @Nullable Lock tryLock(Path file) throws IOException {
        ExclusiveFileLock lock = ExclusiveFileLock.open(file);
        if (lock.tryLock() == 0) {
            return lock::close;
        }
        lock.close();
        return null;
    }
}
