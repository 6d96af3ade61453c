package org.quorate.knet;

import org.quorate.config.FailureDetectionSettings;

/**
 * Exists only for replaying recordings of layouts 3 to 5, whose nodes dropped a host's messages by different rules than
 * {@link OneWayFailureDetector}. A replay must repeat what the recorded node did, so this class must not change.
 */
final class LegacyOneWayFailureDetector {
    private LegacyOneWayFailureDetector() {}

    /** Returns whether all messages of the host at the other end of this link are dropped. */
    static boolean isTotal(Link arrival, FailureDetectionSettings detection, long nowNanos) {
        if (detection.isOfLayout4()) {
            return arrival.linkProbeState.misses >= LinkProber.MISSES_OF_SILENCE
                    && OneWayFailureDetector.holdsOnAllLinks(
                            arrival.host,
                            link -> link.linkProbeState.misses >= LinkProber.MISSES_OF_SILENCE
                                    && nowNanos - link.lastPongNanos >= link.timeoutNanos(1));
        }
        return detection.isOfLayout5()
                && (arrival.linkProbeState.misses > 0 || arrival.linkProbeState.replayedBalance.isSilent())
                && OneWayFailureDetector.holdsOnAllLinks(
                        arrival.host,
                        link -> link.linkProbeState.replayedBalance.isSilent()
                                || OneWayFailureDetector.isTimedOut(link, nowNanos));
    }

    /**
     * Returns whether the host's joins are dropped. In layout 5 they were dropped while the host answered at most half
     * of the pings.
     */
    static boolean dropsJoins(KnetHost host, FailureDetectionSettings detection, long nowNanos) {
        return detection.fastRecovery()
                && detection.isOfLayout5()
                && OneWayFailureDetector.holdsOnAllLinks(
                        host, link -> link.linkProbeState.replayedBalance.isOverdue(nowNanos, link.pongTimeoutNanos));
    }
}
