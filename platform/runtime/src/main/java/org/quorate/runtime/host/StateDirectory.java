package org.quorate.runtime.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.base.wire.Endian;
import org.quorate.posix.file.DurableFile;

/** Stores the state that this node must keep across a crash, in the same files that corosync uses (spec 50 §1). */
public final class StateDirectory {
    private static final int RING_ID_BYTES = 8;
    private static final int BARRIER_BYTES = 4;

    private final Path directory;
    private final Path ringId;
    private final Path tracking;

    /**
     * Opens the state of one node.
     *
     * @param directory an existing directory
     * @param nodeId the unsigned node id
     */
    public StateDirectory(Path directory, int nodeId) {
        this.directory = directory;
        this.ringId = directory.resolve("ringid_" + Integer.toUnsignedString(nodeId));
        this.tracking = directory.resolve("ev_tracking");
    }

    public Path path() {
        return directory;
    }

    public Path ringIdFile() {
        return ringId;
    }

    /**
     * Returns the stored ring sequence. A file that is missing or has the wrong size counts as 0 and is recreated (spec
     * 20 §6).
     */
    public long loadRingSequence() throws IOException {
        if (Files.exists(ringId)) {
            byte[] content = Files.readAllBytes(ringId);
            if (content.length == RING_ID_BYTES) {
                return Endian.LITTLE.getLong(content, 0);
            }
        }
        storeRingSequence(0);
        return 0;
    }

    /** Stores the ring sequence, and returns once it is on disk. */
    public void storeRingSequence(long sequence) throws IOException {
        byte[] content = new byte[RING_ID_BYTES];
        Endian.LITTLE.putLong(content, 0, sequence);
        DurableFile.rewrite(ringId, content, "rw-------");
    }

    /** Returns the stored barrier, or 0 if there is no valid file (spec 30 §4.9). */
    public int loadExpectedVotesTracking() throws IOException {
        if (!Files.exists(tracking)) {
            return 0;
        }
        byte[] content = Files.readAllBytes(tracking);
        return content.length == BARRIER_BYTES ? Endian.LITTLE.getInt(content, 0) : 0;
    }

    /** Stores the barrier, and returns once it is on disk. */
    public void storeExpectedVotesTracking(int barrier) throws IOException {
        byte[] content = new byte[BARRIER_BYTES];
        Endian.LITTLE.putInt(content, 0, barrier);
        DurableFile.rewrite(tracking, content, "rwx------");
    }
}
