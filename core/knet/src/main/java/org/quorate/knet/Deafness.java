package org.quorate.knet;

import java.util.function.Predicate;
import org.quorate.config.FailureDetection;

/**
 * Decides whether a host has stopped hearing this node (docs/operating/failures.md#links). corosync would have taken the host's links down by
 * then. Here they stay up for longer, because pings are repeated, and because a young link has up to ten times the timeout. A node that cannot send
 * would go on receiving joins meanwhile, wait for a commit token in vain, and report its old quorum for a token timeout longer.
 */
final class Deafness {
    private Deafness() {}

    /** Returns whether the host at the other end of this link answers on none of its links, so that its messages are dropped. */
    static boolean isTotal(Link arrival, FailureDetection detection, long nowNanos) {
        if (!detection.fastRecovery()) {
            return false;
        }
        if (detection.isBeforeLayout6()) {
            return ReplayedDeafness.isTotal(arrival, detection, nowNanos);
        }
        return arrival.inquiry.misses > 0 && holdsOnAllLinks(arrival.host, link -> isTimedOut(link, nowNanos));
    }

    /** Returns whether the host has answered hardly any pings, on any link, since that time. */
    static boolean isLasting(Host host, long sinceNanos) {
        for (Link link : host.links) {
            if (link != null && link.enabled && !link.inquiry.balance.isUnsettledSince(sinceNanos)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether the link has had no pong for the ping timeout. That takes a miss, because a stalled node has asked nobody. More misses could
     * take longer than the others' token timeout. corosync adds twice the mean latency, but repeated pings can raise that mean above corosync's.
     */
    static boolean isTimedOut(Link link, long nowNanos) {
        return link.inquiry.misses > 0 && nowNanos - link.lastPongNanos >= link.pongTimeoutNanos;
    }

    /** Returns whether the test holds for each link of the host that is up. */
    static boolean holdsOnAllLinks(Host host, Predicate<Link> test) {
        for (Link link : host.links) {
            if (link != null && link.isUp() && !test.test(link)) {
                return false;
            }
        }
        return true;
    }
}
