package org.quorate.pmxcfs.store;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.host.DiskStallDetector;
import org.quorate.posix.file.DurableFile;

/** The I/O calls with which changes reach the disk. Each of them may fail, or be the last before a crash. */
class DiskOperations {
    private final DiskStallDetector stalls;

    /** Creates an instance that reports no stalls. */
    DiskOperations() {
        this(DiskStallDetector.none());
    }

    DiskOperations(DiskStallDetector stalls) {
        this.stalls = stalls;
    }

    /** Returns a new timer for the calls on a file. */
    DiskStallDetector.Watch watch(Path file) {
        return stalls.watch(file);
    }

    /** Creates a directory that only the owner can read, because it holds the content of the tree. */
    void makeDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    FileChannel open(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Writes the bytes with a single call, unless the write is partial. */
    void write(FileChannel file, byte[] bytes, long position) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            file.write(buffer, position + buffer.position());
        }
    }

    byte[] read(FileChannel file, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            if (file.read(buffer, position + buffer.position()) < 0) {
                throw new EOFException("it is truncated");
            }
        }
        return bytes;
    }

    void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    void truncate(FileChannel file, long length) throws IOException {
        file.truncate(length);
    }

    void force(FileChannel file) throws IOException {
        file.force(false);
    }

    /** Syncs a directory's entries to disk. */
    void forceNames(Path directory) throws IOException {
        DurableFile.syncDirectory(directory);
    }

    void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    void commit(SqliteTreeDatabase database, Change change) throws StoreException {
        database.commit(change);
    }
}
