package org.quorate.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.quorate.client.ClusterException;

/**
 * Prevents a second embedded node from using a state directory. Two nodes that increment the same stored ring ID would
 * form different rings with the same ID.
 */
final class StateDirectoryLock implements AutoCloseable {
    private final FileChannel file;

    private StateDirectoryLock(FileChannel file) {
        this.file = file;
    }

    /**
     * Locks the directory.
     *
     * @throws ClusterException if another node holds the lock
     */
    static StateDirectoryLock take(Path directory) throws IOException {
        Path path = directory.resolve("embedded.lock");
        FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = tryLock(file);
        } finally {
            if (lock == null) {
                file.close();
            }
        }
        if (lock == null) {
            throw new ClusterException("a node is already running with state directory " + directory + ": "
                    + path.getFileName() + " is locked; give each node its own state directory");
        }
        return new StateDirectoryLock(file);
    }

    private static @Nullable FileLock tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock();
        } catch (OverlappingFileLockException e) {
            return null; // This process already holds the lock.
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
