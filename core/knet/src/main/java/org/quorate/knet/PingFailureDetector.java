package org.quorate.knet;

import org.quorate.base.time.Timers;

/**
 * Decides whether a host has stopped receiving this node's packets (docs/internals/failure-detection.md#links). corosync would
 * have taken the host's links down by then. Here they stay up for longer, because pings are repeated, and because a
 * link that has just come up has up to ten times the timeout. Without this check, a node that cannot send would keep
 * receiving joins, wait in vain for a commit token, and report its old quorum for one more token timeout.
 *
 * <p>It never evicts a host. ICMP errors prove nothing, because a firewall sends them for a process that is alive, and
 * silence may be a one-way fault. Only exit notices and {@link MembershipLeases} make an early eviction safe.
 */
final class PingFailureDetector {
    private final Timers timers;
    private final LinkProber prober;
    private final KnetListener above;

    PingFailureDetector(Timers timers, LinkProber prober, KnetListener above) {
        this.timers = timers;
        this.prober = prober;
        this.above = above;
    }

    /** Records a timed ping of any kind. */
    void onPingSent(Link link) {
        link.linkProbeState.balance.onPing(timers.nowNanos());
    }

    /** Records a pong, and returns whether to ping again at once. A link that is up is pinged until its {@link PingLossTracker} is settled. */
    boolean onPong(Link link) {
        if (prober.isOn() && (link.connected || above.isAwaited(link.host.id))) {
            return !link.linkProbeState.balance.onPong() && link.connected;
        }
        // A host that the ring does not wait for starts with a clean balance. More pings would put its link into fast
        // link-up mode.
        link.linkProbeState.balance.settle();
        return false;
    }

    /** While the ring waits for the host, the link is pinged rapidly, so that its recovery need not wait for the heartbeat. */
    void onLastLinkLost(Link link) {
        // An ICMP error takes a link down one pong timeout earlier than silence does. The pings must not stop earlier
        // because of that, or a firewall that rejects packets would break a ring that survives one that drops them.
        link.linkProbeState.awaitedUntilNanos =
                Math.max(timers.nowNanos(), link.lastPongNanos + link.pongTimeoutNanos) + link.pongTimeoutNanos;
        prober.probe(link);
    }

    /** Returns whether pings can help when a message is missing. A silent link can be bypassed only if there is another one. */
    boolean isWorthProbing(KnetHost host) {
        return Integer.bitCount(host.linksUp()) > 1;
    }

    /** Returns whether the host at the other end of this link answers on none of its links, so that its messages are dropped. */
    boolean isDeaf(Link arrival) {
        if (!prober.isOn() || arrival.linkProbeState.misses == 0) {
            return false;
        }
        for (Link link : arrival.host.links) {
            if (link != null && link.isUp() && !isTimedOut(link)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the host has answered hardly any pings, on any link, since the given time. */
    boolean isDeafSince(KnetHost host, long sinceNanos) {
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
    private boolean isTimedOut(Link link) {
        return link.linkProbeState.misses > 0 && timers.nowNanos() - link.lastPongNanos >= link.pongTimeoutNanos;
    }
}
