package org.quorate.runtime.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Tells the next process in the same boot how much of the reserved ring sequences a crashed one has used. Without it,
 * that process would begin beyond the reservations of the other nodes. The file is kept only on a tmpfs, where it needs
 * no disk and cannot outlive a power loss in an outdated state.
 *
 * <p>It has the last sequence, the number in the ring id file to which that applies, and that file's path. Any other
 * program that enters a ring changes that number, and so invalidates this file.
 */
public final class LastRingFile implements AutoCloseable {
    /** Stands for the number in the ring id file while that is being replaced. */
    static final long UNKNOWN = -1;

    private final @Nullable RandomAccessFile file;
    private final byte[] owner;
    private long last;
    private long reserved = UNKNOWN;

    private LastRingFile(@Nullable RandomAccessFile file, String owner) {
        this.file = file;
        this.owner = (owner + '\n').getBytes(StandardCharsets.UTF_8);
    }

    /** Returns an instance that keeps nothing. */
    public static LastRingFile none() {
        return new LastRingFile(null, "");
    }

    /** Opens or creates the file, or returns {@link #none} if its directory is not on a tmpfs with free space. */
    public static LastRingFile open(Path path, StateDirectory state) throws IOException {
        FileStore store = Files.getFileStore(path.toAbsolutePath().resolveSibling(""));
        return store.type().equals("tmpfs") && store.getUsableSpace() > 0
                ? new LastRingFile(
                        new RandomAccessFile(path.toFile(), "rw"),
                        state.ringIdFile().toAbsolutePath().toString())
                : none();
    }

    /** Returns the sequence from which to go on, if the ring id file holds this number. */
    long resume(long stored) throws IOException {
        reserved = stored;
        byte[] found = new byte[content().length];
        if (file != null && file.read(found) == found.length) {
            last = ByteBuffer.wrap(found).getLong();
            if (stored != UNKNOWN && Arrays.equals(found, content())) {
                return last;
            }
        }
        setLast(stored);
        return stored;
    }

    void setLast(long sequence) throws IOException {
        last = sequence;
        write();
    }

    void setReserved(long sequence) throws IOException {
        reserved = sequence;
        write();
    }

    private void write() throws IOException {
        if (file != null) {
            file.seek(0);
            file.write(content());
        }
    }

    private byte[] content() {
        return ByteBuffer.allocate(2 * Long.BYTES + owner.length)
                .putLong(last)
                .putLong(reserved)
                .put(owner)
                .array();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
