package org.quorate.knet;

/** What the replay of a recording of layout 3 has against one host. Any authenticated packet of the host speaks for it. */
final class Absence {
    /** Nothing has come since a ping was sent. */
    boolean isUnanswered;

    /** When that ping was sent. */
    long askedNanos;

    /** How long it has been so while this node was running. */
    long silentNanos;

    /** Its machine has refused a packet. This and the next four fields serve {@link ReplayedIcmpEviction} only. */
    boolean isSuspected;

    /** One bit for each link that was up then, and has not refused since. */
    int doubtfulLinks;

    /** Something has come since the last round of asking. */
    boolean isHeard;

    /** How often it was asked since. */
    int rounds;

    /** When it was asked the last of these times. */
    long roundNanos;

    /** The layer above was told, and nothing has come since. */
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
