package org.quorate.ipc.libqb;

/**
 * Limits how far a client may fall behind in reading its events (spec 40 §6.3; corosync has no limit).
 *
 * @param holdBackBytes the backlog at which the client's own multicasts are blocked, until the backlog has halved
 * @param maxSilentBytes the backlog above which the client must keep reading
 * @param patienceNanos how long a client with a larger backlog may read nothing before it is disconnected
 */
public record IpcEventQueueLimits(long holdBackBytes, long maxSilentBytes, long patienceNanos) {
    /**
     * The time after which a client that reads none of its waiting events counts as stalled. Senders do not wait for
     * such a client, and it is disconnected first.
     */
    public static final long READING_NANOS = 3_000_000_000L;

    private static final long MEBIBYTE = 1024 * 1024;

    /** The default limits, which a working client never notices. */
    public static final IpcEventQueueLimits GENEROUS =
            new IpcEventQueueLimits(8 * MEBIBYTE, 64 * MEBIBYTE, 10_000_000_000L);
}
