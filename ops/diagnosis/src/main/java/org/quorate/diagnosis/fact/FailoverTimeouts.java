package org.quorate.diagnosis.fact;

import org.quorate.ha.lease.FailoverTime;

/**
 * The timeouts that determine when an unresponsive node is evicted.
 *
 * @param tokenMs the effective token timeout, including the part that depends on the number of nodes
 */
public record FailoverTimeouts(long tokenMs, long consensusMs, int nodes) {
    /**
     * The longest safe failover time. The Proxmox VE watchdog resets a node after 60 s without quorum, and is fed only
     * every 10 s.
     */
    public static final long WATCHDOG_LIMIT_MS = 45_000;

    /** The longest token timeout that is ever advised. With the default consensus timeout, a failover then stays within the watchdog's limit. */
    public static final long LONGEST_TOKEN_MS = FailoverTime.LONGEST_TOKEN_MILLIS;

    public static FailoverTimeouts of(CorosyncSettings settings) {
        return new FailoverTimeouts(
                settings.number("totem.token"),
                settings.number("totem.consensus"),
                settings.nodes().size());
    }

    /** Returns the time from when a node becomes unresponsive until the others have formed a ring without it. */
    public long failoverMs() {
        return tokenMs + consensusMs;
    }

    /**
     * Returns the shortest safe token timeout: one second for stalls, plus four rotations, because a lost token is
     * retransmitted that many times. A rotation allows each node 10 ms of work plus the one-way latency to the next
     * node.
     */
    public static long neededTokenMs(int nodes, long roundTripUs) {
        return 1000 + 4 * nodes * (10 + roundTripUs / 2000);
    }
}
