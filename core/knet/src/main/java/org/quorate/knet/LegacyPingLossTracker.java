package org.quorate.knet;

/**
 * Exists only for replaying recordings of layout 5, whose nodes distrusted a host that answered at most half of their
 * pings. That reduced availability under heavy loss, and {@link PingLossTracker} has replaced it. A replay must repeat what
 * the recorded node did, so this class must not change.
 */
final class LegacyPingLossTracker {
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
     * Records a ping that was not answered in time.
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

    /**
     * Returns whether the balance has not been settled for the timeout. At least one missed pong is required, because a
     * stalled node has sent no pings.
     */
    boolean isOverdue(long nowNanos, long timeoutNanos) {
        return hasMissed && nowNanos - settledNanos >= timeoutNanos;
    }
}
