package org.quorate.ha.lease;

import org.quorate.ha.HaTimes;

/**
 * Derives the times of a lease from the failover time. All results are in milliseconds unless their name says otherwise. The nodes
 * need not agree on the failover time, because each request names the time that it asks for.
 */
public final class LeaseTimes {
    /** With this time, a node rides out as much as under Proxmox's manager: a minute without the network, and a stall of 10 s. */
    public static final int DEFAULT_FAILOVER_SECONDS = 100;

    /** With less, the ring would not have evicted the node when its lease ends. */
    public static final int MIN_FAILOVER_SECONDS = 15;

    /** The longest time that an operator can set. */
    public static final int MAX_FAILOVER_SECONDS = 60;

    public static final long HEARTBEAT = 500;

    /** No guard grants a longer lease, so a guard that has just started knows what it may have granted before. */
    public static final long MAX_LEASE = 94_500;

    /** A request is granted only if its sender had an answer this recently. That refuses a replay, and a node that cannot receive. */
    static final long FRESHNESS = 2_000;

    /** Containment begins this long before the last feed, and may last until the device expires. */
    private static final long CONTAINMENT_HEAD_START = 1_000;

    private LeaseTimes() {}

    public static boolean hasProxmoxTiming(int failoverSeconds) {
        return failoverSeconds > MAX_FAILOVER_SECONDS;
    }

    /** Returns how long the nodes that are still missing after an outage of the whole network get to return. */
    public static long rejoinGrace(int failoverSeconds) {
        return hasProxmoxTiming(failoverSeconds) ? 2 * HaTimes.ROUND : failoverSeconds * 1000L;
    }

    /** Returns after what silence a peer no longer counts as renewing its lease. */
    static long renewalGap(int failoverSeconds) {
        return hasProxmoxTiming(failoverSeconds) ? 3 * FRESHNESS : tolerance(failoverSeconds);
    }

    /** Returns the length of a lease that rests on the file system, which stalls whenever the ring loses a node. */
    public static long extension(long leaseMillis, Roster roster) {
        return Math.min(MAX_LEASE, leaseMillis + (roster.deviceVotes() == 0 ? roster.stallMillis() : 0));
    }

    /** Returns the timeout of the watchdog device while the node has a lease. */
    public static int watchdogSeconds(int failoverSeconds) {
        return Math.min(failoverSeconds * 3 / 20, (int) (HaTimes.DEVICE_TIMEOUT / 1000));
    }

    /** Returns for how long a node can be cut off before it contains its services. */
    public static long tolerance(int failoverSeconds) {
        return hasProxmoxTiming(failoverSeconds) ? HaTimes.CLIENT_TIMEOUT : failoverSeconds * 300L;
    }

    /** Returns the length of a lease. A device that cannot take a short timeout makes it longer. */
    static long lease(int failoverSeconds, int watchdogSeconds, Roster roster) {
        long own = Math.max(failoverSeconds * 850L, tolerance(failoverSeconds) + reserve(watchdogSeconds));
        // With a QDevice, the loss of a peer can leave only the file system to renew the lease.
        return Math.min(MAX_LEASE, own + (roster.deviceVotes() == 0 ? 0 : roster.stallMillis()));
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
