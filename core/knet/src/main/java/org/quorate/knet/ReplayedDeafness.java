package org.quorate.knet;

import org.quorate.config.FailureDetection;

/**
 * Exists only for replaying recordings of layouts 3 to 5, whose nodes dropped a host's messages by different rules than
 * {@link Deafness}. A replay must repeat what the recorded node did, so this class must not change.
 */
final class ReplayedDeafness {
    private ReplayedDeafness() {}

    /** Returns whether all messages of the host at the other end of this link are dropped. */
    static boolean isTotal(Link arrival, FailureDetection detection, long nowNanos) {
        if (detection.isOfLayout4()) {
            return arrival.inquiry.misses >= Inquiries.MISSES_OF_SILENCE
                    && Deafness.holdsOnAllLinks(
                            arrival.host,
                            link -> link.inquiry.misses >= Inquiries.MISSES_OF_SILENCE
                                    && nowNanos - link.lastPongNanos >= link.timeoutNanos(1));
        }
        return detection.isOfLayout5()
                && (arrival.inquiry.misses > 0 || arrival.inquiry.replayedBalance.isSilent())
                && Deafness.holdsOnAllLinks(
                        arrival.host,
                        link -> link.inquiry.replayedBalance.isSilent() || Deafness.isTimedOut(link, nowNanos));
    }

    /**
     * Returns whether the host's joins are dropped. In layout 5 they were dropped while the host answered at most half
     * of the pings.
     */
    static boolean dropsJoins(Host host, FailureDetection detection, long nowNanos) {
        return detection.fastRecovery()
                && detection.isOfLayout5()
                && Deafness.holdsOnAllLinks(
                        host, link -> link.inquiry.replayedBalance.isOverdue(nowNanos, link.pongTimeoutNanos));
    }
}
