package org.quorate.pmxcfs.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.quorate.posix.file.DurableFile;

/**
 * The file system calls with which one database replaces another. Each of them may fail, or be the last before a crash.
 */
class RestoreFileOperations {
    /** Creates a hard link to a file. */
    void link(Path name, Path file) throws IOException {
        Files.createLink(name, file);
    }

    /** Renames a file to a name that is not in use. */
    void move(Path from, Path to) throws IOException {
        Files.move(from, to);
    }

    /** Replaces a file atomically. */
    void replace(Path fresh, Path present) throws IOException {
        Files.move(fresh, present, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    void delete(Path file) throws IOException {
        Files.delete(file);
    }

    /** Syncs a directory to disk. */
    void sync(Path directory) throws IOException {
        DurableFile.syncDirectory(directory);
    }
}
