package org.quorate.clusterfs.tree;

/** Decides which of a leader's entries wait in the spool until the exchange is complete. */
final class UpdateStaging {
    private final ContentSpool spool;
    private final long spoolAboveBytes;

    /** Whether the spool holds a content of the current exchange. */
    private boolean isUsed;

    /**
     * The spool shares its disk with the database, and may have taken the space that a commit needed. The exchanges after such a failure
     * stay in memory, because they would otherwise fail in the same way forever.
     */
    private boolean isSuspended;

    UpdateStaging(ContentSpool spool, long spoolAboveBytes) {
        this.spool = spool;
        this.spoolAboveBytes = spoolAboveBytes;
    }

    /** Returns an equal entry. {@code memoryBytes} is what the tree and the leader's entries so far would need in memory. */
    Entry stage(Entry update, long memoryBytes) {
        if (isSuspended || !update.hasData() || memoryBytes <= spoolAboveBytes) {
            return update;
        }
        isUsed = true;
        return update.spooledIn(spool);
    }

    /** Reports the outcome of storing the leader's tree, or a failure to store what must precede it. */
    void onCommit(boolean isStored) {
        isSuspended = !isStored && (isSuspended || isUsed);
    }

    void clear() {
        isUsed = false;
        spool.clear();
    }
}
