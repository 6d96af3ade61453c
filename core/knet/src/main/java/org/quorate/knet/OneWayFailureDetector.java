package org.quorate.knet;

import java.util.function.Predicate;
import org.quorate.config.FailureDetectionSettings;

/**
 * Decides whether a host has stopped receiving this node's packets (docs/operating/failures.md#links). corosync would
 * have taken the host's links down by then. Here they stay up for longer, because pings are repeated, and because a
 * link that has just come up has up to ten times the timeout. Without this check, a node that cannot send would keep
 * receiving joins, wait in vain for a commit token, and report its old quorum for one more token timeout.
 */
final class OneWayFailureDetector {
    private OneWayFailureDetector() {}

    /** Returns whether the host at the other end of this link answers on none of its links, so that its messages are dropped. */
    static boolean isTotal(Link arrival, FailureDetectionSettings detection, long nowNanos) {
        if (!detection.fastRecovery()) {
            return false;
        }
        if (detection.isBeforeLayout6()) {
            return LegacyOneWayFailureDetector.isTotal(arrival, detection, nowNanos);
        }
        return arrival.linkProbeState.misses > 0 && holdsOnAllLinks(arrival.host, link -> isTimedOut(link, nowNanos));
    }

    /** Returns whether the host has answered hardly any pings, on any link, since the given time. */
    static boolean isLasting(KnetHost host, long sinceNanos) {
        for (Link link : host.links) {
            if (link != null && link.enabled && !link.linkProbeState.balance.isUnsettledSince(sinceNanos)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether the link has had no pong for the ping timeout. At least one missed pong is required, because a
     * stalled node has sent no pings. Waiting for more misses could take longer than the other nodes' token timeout.
     * corosync adds twice the mean latency; this method does not, because repeated pings can raise that mean above
     * corosync's.
     */
    static boolean isTimedOut(Link link, long nowNanos) {
        return link.linkProbeState.misses > 0 && nowNanos - link.lastPongNanos >= link.pongTimeoutNanos;
    }

    /** Returns whether the test holds for each link of the host that is up. */
    static boolean holdsOnAllLinks(KnetHost host, Predicate<Link> test) {
        for (Link link : host.links) {
            if (link != null && link.isUp() && !test.test(link)) {
                return false;
            }
        }
        return true;
    }
}
