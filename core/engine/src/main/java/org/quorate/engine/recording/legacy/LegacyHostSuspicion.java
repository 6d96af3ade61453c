package org.quorate.engine.recording.legacy;

/**
 * Holds the evidence that one host has failed. Any authenticated packet from the host counts as a sign of life.
 */
final class LegacyHostSuspicion {
    /** Whether nothing has been received since a ping was sent. */
    boolean isUnanswered;

    /** The time at which that ping was sent. */
    long askedNanos;

    /** How long the ping has been unanswered, counting only the time in which this node was running. */
    long silentNanos;

    /**
     * Whether the host's machine has refused a packet. Only {@link LegacyIcmpEviction} uses this field and the next
     * four.
     */
    boolean isSuspected;

    /** A bit mask of the links that were up at the first refusal and have not refused a packet since. */
    int doubtfulLinks;

    /** Whether anything has been received since the last round of pings. */
    boolean isHeard;

    /** The number of rounds of pings since the first refusal. */
    int rounds;

    /** The time of the last of these rounds. */
    long roundNanos;

    /** Whether the failure was reported to the layer above and nothing has been received since. */
    boolean isTold;

    void onAsked(long nowNanos) {
        if (!isUnanswered) {
            isUnanswered = true;
            askedNanos = nowNanos;
            silentNanos = 0;
        }
    }

    void onHeard() {
        isHeard = true;
        isUnanswered = false;
        isTold = false;
    }
}
