package org.quorate.knet;

/**
 * Tracks since when a link has answered hardly any pings. The time of the last pong does not show that: unanswered
 * pings are repeated ten times as often as corosync sends them, so some get through even on a path that loses nearly
 * everything.
 *
 * <p>Each ping adds one to a deficit, and each pong subtracts six. The balance is settled by a pong that more than
 * covers the deficit. That keeps happening if more than one ping in six is answered, however long the answers take.
 */
final class PingLossTracker {
    private static final int PINGS_PER_PONG = 6;

    /** With this limit, eight answers in a row settle the deficit of any outage. */
    private static final int MAX_DEFICIT = 40;

    private int deficit;
    private boolean isSettled = true;

    /** The time of the first ping after the balance was last settled. */
    private long unsettledNanos;

    void onPing(long nowNanos) {
        deficit = Math.min(MAX_DEFICIT, deficit + 1);
        if (isSettled) {
            isSettled = false;
            unsettledNanos = nowNanos;
        }
    }

    /** Returns whether this pong has settled the balance. */
    boolean onPong() {
        deficit -= PINGS_PER_PONG;
        if (deficit < 0) {
            settle();
        }
        return isSettled;
    }

    /** Forgets the unanswered pings. */
    void settle() {
        deficit = 0;
        isSettled = true;
    }

    /**
     * Returns whether the balance has been unsettled since the given time. Several unanswered pings are required,
     * because a stalled node has sent none.
     */
    boolean isUnsettledSince(long nanos) {
        return deficit >= PINGS_PER_PONG && unsettledNanos <= nanos;
    }
}
