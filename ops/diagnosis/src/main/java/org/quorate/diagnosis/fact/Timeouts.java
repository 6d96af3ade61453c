package org.quorate.diagnosis.fact;

/**
 * The timeouts that decide when a silent node is given up.
 *
 * @param tokenMs in effect, with what the number of nodes adds
 */
public record Timeouts(long tokenMs, long consensusMs, int nodes) {
    /** Proxmox's watchdog resets a node after 60 s without quorum, and is fed only every 10 s. */
    public static final long WATCHDOG_LIMIT_MS = 45_000;

    public static Timeouts of(Settings settings) {
        return new Timeouts(
                settings.number("totem.token"),
                settings.number("totem.consensus"),
                settings.nodes().size());
    }

    /** From the silence of a node until the others have a ring without it. */
    public long failoverMs() {
        return tokenMs + consensusMs;
    }

    /**
     * The least token timeout that a ring bears: a second for stalls, and four rotations, since a lost token is sent again so often.
     * Each node of a rotation is given the way to the next, and 10 ms to work.
     */
    public static long neededTokenMs(int nodes, long roundTripUs) {
        return 1000 + 4 * nodes * (10 + roundTripUs / 2000);
    }
}
