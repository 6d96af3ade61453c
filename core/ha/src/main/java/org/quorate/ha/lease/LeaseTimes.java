package org.quorate.ha.lease;

/**
 * Derives the times of a lease from the failover time. All results are in milliseconds unless their name says otherwise. The nodes
 * need not agree on the failover time, because each request names the time that it asks for.
 */
public final class LeaseTimes {
    public static final int DEFAULT_FAILOVER_SECONDS = 20;

    /** With less, the ring would not have evicted the node when its lease ends. */
    public static final int MIN_FAILOVER_SECONDS = 15;

    /** With more, a master of Proxmox VE could take over before the lease has ended. */
    public static final int MAX_FAILOVER_SECONDS = 60;

    public static final long HEARTBEAT = 500;

    /** No guard grants a longer lease, so a guard that has just started knows what it may have granted before. */
    public static final long MAX_LEASE = 70_000;

    /** A request is granted only if its sender had an answer this recently. That refuses a replay, and a node that cannot receive. */
    static final long FRESHNESS = 2_000;

    /** Containment begins this long before the last feed, and may last until the device expires. */
    private static final long CONTAINMENT_HEAD_START = 1_000;

    private LeaseTimes() {}

    /** Returns the timeout of the watchdog device while the node has a lease. */
    static int watchdogSeconds(int failoverSeconds) {
        return failoverSeconds * 3 / 20;
    }

    /** Returns for how long a node can be cut off before it contains its services. */
    public static long tolerance(int failoverSeconds) {
        return failoverSeconds * 300L;
    }

    /** Returns the length of a lease. A device that cannot take a short timeout makes it longer. */
    static long lease(int failoverSeconds, int watchdogSeconds, Roster roster) {
        long own = Math.max(failoverSeconds * 850L, tolerance(failoverSeconds) + reserve(watchdogSeconds));
        return Math.min(MAX_LEASE, own + roster.deviceMillis());
    }

    /**
     * Returns the longest time from the decision to feed the device until the reset. The timeout counts three times: for a pause
     * before the feed, for closing the device, which Linux takes for a feed, and for the expiry. The device may be 10 % slow,
     * and the clock that measures the result 1 % fast.
     */
    static long reset(int watchdogSeconds) {
        return 3 * watchdogSeconds * 1_111L;
    }

    /** Returns how long before the end of its lease a node contains its services. */
    static long reserve(int watchdogSeconds) {
        return reset(watchdogSeconds) + CONTAINMENT_HEAD_START;
    }

    /** Returns a time that lasts at least as long as {@code millis} do on another clock, if each of the two errs by up to 1 %. */
    public static long withDrift(long millis) {
        return millis + millis / 49 + 1;
    }
}
