package org.quorate.knet;

import java.util.function.Predicate;
import org.quorate.config.FailureDetection;

/**
 * Decides whether a host has stopped hearing this node, so that its messages are dropped (docs/operating/failures.md#links). corosync would have
 * taken the host's links down by then. Here they stay up for longer, because pings are repeated, and because a young link has up to ten times the
 * timeout. A node that cannot send would go on receiving joins meanwhile, wait for a commit token in vain, and report its old quorum for a token
 * timeout longer.
 */
final class Deafness {
    private Deafness() {}

    /** Returns whether the host at the other end of this link answers on none of its links. */
    static boolean isTotal(Link arrival, FailureDetection detection, long nowNanos) {
        if (!detection.fastRecovery() || detection.isOfLayout3()) {
            return false;
        }
        if (detection.isOfLayout4()) {
            return arrival.inquiry.misses >= Inquiries.MISSES_OF_SILENCE
                    && holdsOnAllLinks(
                            arrival.host,
                            link -> link.inquiry.misses >= Inquiries.MISSES_OF_SILENCE
                                    && nowNanos - link.lastPongNanos >= link.timeoutNanos(1));
        }
        return (arrival.inquiry.misses > 0 || arrival.inquiry.balance.isSilent())
                && holdsOnAllLinks(arrival.host, link -> link.inquiry.balance.isSilent() || isTimedOut(link, nowNanos));
    }

    /**
     * Returns whether a reachable host misses most pings on each of its links. Repetition keeps an existing ring going over such paths, but a new
     * ring would hardly form, so only the host's joins are dropped.
     */
    static boolean isPartial(Host host, FailureDetection detection, long nowNanos) {
        return detection.fastRecovery()
                && !detection.isOfEarlierLayout()
                && holdsOnAllLinks(host, link -> link.inquiry.balance.isOverdue(nowNanos, link.pongTimeoutNanos));
    }

    /**
     * Returns whether the link has had no pong for the ping timeout. That takes a miss, because a stalled node has asked nobody. More misses could
     * take longer than the others' token timeout. corosync adds twice the mean latency, but repeated pings can raise that mean above corosync's.
     */
    static boolean isTimedOut(Link link, long nowNanos) {
        return link.inquiry.misses > 0 && nowNanos - link.lastPongNanos >= link.pongTimeoutNanos;
    }

    private static boolean holdsOnAllLinks(Host host, Predicate<Link> test) {
        for (Link link : host.links) {
            if (link != null && link.isUp() && !test.test(link)) {
                return false;
            }
        }
        return true;
    }
}
