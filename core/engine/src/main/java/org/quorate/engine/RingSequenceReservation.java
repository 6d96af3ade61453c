package org.quorate.engine;

/**
 * Decides which number the ring id file holds, so that a membership change need not wait for the disk
 * (docs/internals/real-time.md#ring-ids). The file holds a number ahead of the last ring. A ring may be entered if its
 * sequence exceeds no number that a power loss could leave in the file. The object is not thread-safe.
 */
public final class RingSequenceReservation {
    /** The distance between the last ring and the file's number. A membership change uses four numbers. */
    public static final long HEADROOM = 1024;

    private long last;
    private long headroom = HEADROOM;

    /** The lowest number that a power loss could leave. What was read at the start may never have been synced. */
    private long durable = -1;

    /** The number of the latest write, which may be unfinished or have failed. */
    private long attempted = -1;

    private boolean isUsed;

    /** Notes the sequence of the ring that is being entered. The caller waits until {@link #isCovered}. */
    public void use(long sequence) {
        last = Math.max(last, sequence);
        isUsed = true;
    }

    /** Returns whether no process will start below the last ring, whatever happens to the machine now. */
    public boolean isCovered() {
        return last <= durable;
    }

    /**
     * Notes how many configured nodes the ring lacks. A node that has lost power returns with the number in its file.
     * That was computed when fewer nodes were absent, so this node's number then covers it.
     */
    public void setAbsentNodes(int count) {
        headroom = HEADROOM * (1 + count);
    }

    /** Gives back the unused numbers, when the node has exited. */
    public void release() {
        headroom = 0;
    }

    /** Returns whether the file should be written. A failed write is repeated only with the next number. */
    public boolean isWriteDue() {
        return isUsed && attempted != last + headroom;
    }

    /** Returns the number to write. Only one write may be in progress. */
    public long beginWrite() {
        attempted = last + headroom;
        durable = Math.min(durable, attempted);
        return attempted;
    }

    /** Notes that the latest write is on the disk. */
    public void onWritten() {
        durable = attempted;
    }
}
