package org.quorate.management.spi;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;

/**
 * The files of a machine, including {@code /etc/pve}. Paths are only names. Errors are the exceptions of {@code java.nio.file}. Unlike
 * there, a test for existence throws when it cannot tell, because an I/O error must not pass for a missing key or marker.
 *
 * <p>Outside {@code /etc/pve}, each creation, renaming and removal is durable when its method returns.
 */
public interface FileAccess {
    /** The type of a directory entry. */
    enum Type {
        FILE,
        DIRECTORY,
        LINK,
        OTHER
    }

    /** The result of {@code stat}. */
    record Status(Type type, long sizeBytes, FileTime mtime, boolean isWritableByOwner) {}

    /** A held {@code flock}. It is also released when its process exits. */
    @FunctionalInterface
    interface Lock extends AutoCloseable {
        @Override
        void close();
    }

    /** Returns nothing if there is no such file, or if it is below a mount whose daemon has died. */
    Optional<Status> status(Path path, boolean followsLinks) throws IOException;

    byte[] read(Path file) throws IOException;

    /** Returns the entries of a directory, sorted. */
    List<Path> list(Path directory) throws IOException;

    /** Returns each directory before its entries, or nothing if there is no such path. Links are not followed. */
    List<Path> walk(Path top) throws IOException;

    Path readLink(Path link) throws IOException;

    /** Returns the free space of the file system that has this path. */
    long usableBytes(Path path) throws IOException;

    /** Writes in place, neither atomically nor durably. */
    void write(Path file, byte[] content) throws IOException;

    /**
     * Replaces a file on a disk atomically and durably.
     *
     * @param mode such as {@code rw-------}; an existing file keeps its own
     */
    void replace(Path file, byte[] content, String mode) throws IOException;

    /** Removes the temporary file that a process left behind when it was killed in {@link #replace}. */
    void discardUnfinished(Path file) throws IOException;

    /** Creates an empty file, and fails if the path exists. */
    void createFile(Path file) throws IOException;

    /** Creates a directory, and fails if the path exists. */
    void createDirectory(Path directory) throws IOException;

    void createDirectories(Path directory) throws IOException;

    /** Does what {@link #createDirectories} does, with access for the owner only. */
    void createPrivateDirectories(Path directory) throws IOException;

    void createLink(Path link, Path target) throws IOException;

    /** Renames atomically, and replaces an existing target. */
    void rename(Path from, Path to) throws IOException;

    /** Moves a file, if necessary by copying it to another file system, and replaces an existing target. */
    void move(Path from, Path to) throws IOException;

    void setMtime(Path path, FileTime time) throws IOException;

    /** Deletes a file, a link or an empty directory. */
    void delete(Path path) throws IOException;

    /** Flushes a file that another program has written to the disk. */
    void sync(Path path) throws IOException;

    /** Returns null if the lock is held, even by this process. */
    @Nullable
    Lock tryLock(Path file) throws IOException;

    default boolean exists(Path path) throws IOException {
        return status(path, true).isPresent();
    }

    /** Returns true also for a link whose target is missing. */
    default boolean hasEntry(Path path) throws IOException {
        return status(path, false).isPresent();
    }

    default boolean isFile(Path path) throws IOException {
        return is(Type.FILE, path, true);
    }

    default boolean isDirectory(Path path) throws IOException {
        return is(Type.DIRECTORY, path, true);
    }

    default boolean isLink(Path path) throws IOException {
        return is(Type.LINK, path, false);
    }

    private boolean is(Type type, Path path, boolean followsLinks) throws IOException {
        return status(path, followsLinks).filter(found -> found.type == type).isPresent();
    }

    /** Returns the status of a path that must exist. Links are followed. */
    default Status status(Path path) throws IOException {
        return status(path, true).orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    /** Returns the regular files of {@link #walk}. */
    default List<Path> filesBelow(Path top) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : walk(top)) {
            if (is(Type.FILE, path, false)) {
                files.add(path);
            }
        }
        return files;
    }

    /** Returns no bytes if there is no such file. */
    default byte[] bytes(Path file) throws IOException {
        try {
            return read(file);
        } catch (NoSuchFileException none) {
            return new byte[0];
        }
    }

    /** Returns {@link #bytes} as text. {@link SurrogateEscape} preserves what is not UTF-8. */
    default String text(Path file) throws IOException {
        return SurrogateEscape.decode(bytes(file));
    }

    default void write(Path file, String text) throws IOException {
        write(file, text.getBytes(SurrogateEscape.CHARSET));
    }

    default void replace(Path file, String text, String mode) throws IOException {
        replace(file, text.getBytes(SurrogateEscape.CHARSET), mode);
    }

    /** Creates the directories that are missing above a file. */
    default void createParents(Path file) throws IOException {
        createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }

    /** Returns whether there was something to delete. */
    default boolean deleteIfExists(Path path) throws IOException {
        try {
            delete(path);
            return true;
        } catch (NoSuchFileException none) {
            return false;
        }
    }

    /** Deletes a path with everything below it, if it exists. */
    default void deleteTree(Path top) throws IOException {
        for (Path path : walk(top).reversed()) {
            deleteIfExists(path);
        }
    }
}
