package org.quorate.posix.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Writes files whose content must survive a crash: when a method returns, the new content is on the disk. */
public final class DurableFile {
    /** The suffix of temporary files. It is not ".new", because operators use that for their drafts. */
    private static final String TEMPORARY_SUFFIX = ".unfinished-";

    private DurableFile() {}

    /**
     * Replaces the file atomically: after a crash it has either the old content or the new, never a mixture. An
     * existing file keeps its mode. A symbolic link is replaced by a regular file.
     *
     * @param mode the mode of a new file, for example {@code "rw-------"}
     */
    public static void replace(Path file, byte[] content, String mode) throws IOException {
        Path directory = directoryOf(file);
        // pvecm and the cluster file system may write corosync.conf at the same time.
        Path temporary = directory.resolve(
                file.getFileName() + TEMPORARY_SUFFIX + ProcessHandle.current().pid());
        Set<PosixFilePermission> permissions =
                Files.isRegularFile(file) ? Files.getPosixFilePermissions(file) : PosixFilePermissions.fromString(mode);
        Files.deleteIfExists(temporary);
        boolean done = false;
        try {
            try (FileChannel channel = create(temporary, PosixFilePermissions.asFileAttribute(permissions))) {
                // The attribute above is subject to the umask.
                Files.setPosixFilePermissions(temporary, permissions);
                writeAll(channel, content);
                channel.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            done = true;
        } finally {
            if (!done) {
                Files.deleteIfExists(temporary);
            }
        }
        syncDirectory(directory);
    }

    /**
     * Deletes the temporary files left by a process that was killed during {@link #replace}. No process may be
     * replacing the file at the same time.
     */
    public static void discardUnfinished(Path file) throws IOException {
        String prefix = file.getFileName() + TEMPORARY_SUFFIX;
        if (!Files.isDirectory(directoryOf(file))) {
            return;
        }
        try (DirectoryStream<Path> left = Files.newDirectoryStream(
                directoryOf(file), path -> path.getFileName().toString().startsWith(prefix))) {
            for (Path path : left) {
                Files.deleteIfExists(path);
            }
        }
    }

    private static FileChannel create(Path file, FileAttribute<?> mode) throws IOException {
        return FileChannel.open(file, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW), mode);
    }

    /**
     * Overwrites the file in place, as corosync does with its ring ID file. The file is created if it is missing, and
     * truncated or extended to the length of the content. Content that fits into one disk sector, such as 8 bytes, is
     * never torn.
     *
     * @param mode the mode of a new file, for example {@code "rw-------"}
     */
    public static void rewrite(Path file, byte[] content, String mode) throws IOException {
        boolean isNew = !Files.exists(file);
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(mode);
        try (FileChannel channel = FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(permissions))) {
            writeAll(channel, content);
            boolean sizeChanged = channel.size() != content.length;
            channel.truncate(content.length);
            channel.force(isNew || sizeChanged);
        }
        if (isNew) {
            syncDirectory(directoryOf(file));
        }
    }

    /** Makes creations, renames and removals in the directory durable. */
    public static void syncDirectory(Path directory) throws IOException {
        sync(directory);
    }

    /** Makes the content and the attributes of a file durable, whichever program has written it, but not its name. */
    public static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Makes the creation, renaming or removal of this path durable. */
    public static void syncName(Path path) throws IOException {
        sync(directoryOf(path));
    }

    /** Does what {@link Files#createDirectories} does, durably. */
    public static void createDirectories(Path directory, FileAttribute<?>... attributes) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectories(directoryOf(directory), attributes);
            Files.createDirectories(directory, attributes);
            syncName(directory);
        }
    }

    private static Path directoryOf(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        return parent != null ? parent : file.toAbsolutePath();
    }

    private static void writeAll(FileChannel channel, byte[] content) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(content);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }
}
