package org.quorate.knet;

/**
 * Tells whether most of a link's pings are answered. One pong does not show that: unanswered pings are repeated ten times as often as corosync
 * sends them, so some get through a path that loses nearly everything.
 *
 * <p>Each ping adds one to a deficit, and each pong takes two away. The balance is settled by a pong that more than covers the deficit. That
 * keeps happening if more than half of the pings are answered, however long the answers take.
 */
final class PingBalance {
    private static final int PINGS_PER_PONG = 2;

    /** With this limit, eight answers in a row settle the deficit of any outage. */
    private static final int MAX_DEFICIT = 8;

    /** Five answers in a row end a silence. Each costs a round trip, during which the token timeout runs. */
    private static final int DEFICIT_AFTER_SILENCE = 2;

    private int deficit;
    private long settledNanos;
    private boolean hasMissed;
    private boolean isSilent;

    void onPing() {
        deficit = Math.min(MAX_DEFICIT, deficit + 1);
    }

    /**
     * Takes note of a ping that was not answered in time.
     *
     * @param isTimedOut whether the link has had no pong for the ping timeout
     */
    void onMiss(boolean isTimedOut) {
        hasMissed = true;
        isSilent |= isTimedOut;
    }

    /** Returns whether this pong has settled the balance. */
    boolean onPong(long nowNanos) {
        deficit -= PINGS_PER_PONG;
        isSilent &= deficit > DEFICIT_AFTER_SILENCE;
        if (deficit >= 0) {
            return false;
        }
        settle(nowNanos);
        return true;
    }

    /** Forgets the unanswered pings. */
    void settle(long nowNanos) {
        deficit = 0;
        settledNanos = nowNanos;
        hasMissed = false;
        isSilent = false;
    }

    /** Returns whether the link has had no pong for the ping timeout, and at most stray ones since. */
    boolean isSilent() {
        return isSilent;
    }

    /** Returns whether the balance has not been settled for the timeout. That takes a miss, because a stalled node has asked nobody. */
    boolean isOverdue(long nowNanos, long timeoutNanos) {
        return hasMissed && nowNanos - settledNanos >= timeoutNanos;
    }
}
