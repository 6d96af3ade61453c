package org.quorate.knet;

import java.util.function.IntSupplier;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.Subsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.FailureDetection;

/**
 * Pings beyond those of the heartbeat (docs/operating/failures.md). One that is not answered in time is sent again, so that a link is judged by its
 * silence and not by two lost pongs. A link that stays silent while another one of its host answers is bypassed, long before it is down.
 * Peers only ever see pings, and answer them as any.
 */
final class Inquiries {
    private static final long NANOS_PER_MS = 1_000_000;

    /** An answer may take this long beyond two round trips: a process has to be woken on each side. */
    static final long STEP_NANOS = 25 * NANOS_PER_MS;

    /** After so many misses a link is asked four times less often. */
    private static final int QUICK_MISSES = 4;

    /** A link is not silent before so many; a node that stood still itself has not asked, and so blames nobody. */
    static final int MISSES_OF_SILENCE = 6;

    /** Not one: a process that was stopped answers on all its links, but on one after the other. */
    private static final int MISSES_TO_BYPASS = 2;

    /** Less than two pings of a heartbeat are ever apart. */
    private static final long HURRIED_NANOS = 100 * NANOS_PER_MS;

    private final Timers timers;
    private final Log log;
    private final HostTable hosts;
    private final ControlSender control;
    private final LinkSelection selection;
    private final KnetListener above;
    private final Timer step;
    private FailureDetection detection = FailureDetection.BY_TIMEOUTS;
    private int open;
    private IntSupplier lastSeq = () -> 0;

    Inquiries(
            Timers timers,
            Log log,
            HostTable hosts,
            ControlSender control,
            LinkSelection selection,
            KnetListener above) {
        this.timers = timers;
        this.log = log;
        this.hosts = hosts;
        this.control = control;
        this.selection = selection;
        this.above = above;
        this.step = timers.create("unanswered pings", this::onStep);
    }

    /** Without {@code fast_recovery}, pings that are asked for are sent, and nothing follows from them. */
    void configure(FailureDetection next) {
        if (isOn() && !next.fastRecovery()) {
            for (Host host : hosts.all()) {
                for (Link link : host.links) {
                    if (link != null) {
                        close(link);
                    }
                }
            }
        }
        detection = next;
    }

    /** @param source of the number of this node's last message, which every ping tells */
    void connect(IntSupplier source) {
        lastSeq = source;
    }

    /**
     * Returns the number for a timed ping. A 0 tells the host that this node has started, and that the numbers of its messages begin again (spec 10
     * §6.4). The original sends 0 for several ping intervals, until its first link is up. A hurried link can be up before another host has got a
     * single ping, and that host would drop up to 4096 messages as duplicates. So each host gets 0 until it answers; no message is sent to it before.
     */
    int announcedSeq(Host host) {
        return isOn() && !host.hasAnswered && !detection.isOfEarlierLayout() ? 0 : lastSeq.getAsInt();
    }

    /** How long an answer on this link may take. */
    static long patienceNanos(Link link) {
        return STEP_NANOS + 2 * Math.max(0, link.inquiry.shortestNanos);
    }

    // ---- asking

    /** Pings on every link of the host that is up, unless an answer is awaited there already. */
    void ask(Host host) {
        for (Link link : host.links) {
            if (link != null && link.isUp() && !link.loopback) {
                ask(link);
            }
        }
    }

    void ask(Link link) {
        if (!link.inquiry.isOpen) {
            ping(link);
        }
    }

    void ping(Link link) {
        link.lastPingBytes = control.ping(link, timers.nowNanos(), announcedSeq(link.host), true);
        onPingSent(link);
    }

    /**
     * Of the heartbeat's pings and of lease renewals, too. They must not restart the wait for an earlier ping's answer: misses would be counted
     * later, and a dead link would stay up for longer.
     */
    void onPingSent(Link link) {
        Inquiry inquiry = link.inquiry;
        inquiry.askedNanos = timers.nowNanos();
        inquiry.balance.onPing(inquiry.askedNanos);
        inquiry.replayedBalance.onPing();
        if (!inquiry.isOpen || detection.isBeforeLayout5()) {
            inquiry.waitingSinceNanos = inquiry.askedNanos;
        }
        if (link.connected || !link.host.reachable) {
            link.host.absence.onAsked(inquiry.askedNanos);
        }
        if (isOn() && !inquiry.isOpen && (link.connected || hurries(link))) {
            inquiry.isOpen = true;
            inquiry.openedNanos = inquiry.askedNanos;
            open++;
            if (!step.isArmed()) {
                step.start(STEP_NANOS);
            }
        }
    }

    /**
     * Lets a link come up as fast as it answers. Not always: between corosync's nodes links take some intervals, and a ring stands still from
     * when the first member meets a new node until the last one does.
     */
    void hurry(Link link) {
        link.inquiry.hurriesUntilNanos = timers.nowNanos() + link.pongTimeoutNanos;
    }

    /** If it was the last one of a host that the ring still waits for, its return is not to wait for the heartbeat. */
    void onLinkLost(Link link) {
        if (isOn() && !link.host.reachable && !link.host.absence.isTold) {
            if (detection.isOfLayout3()) {
                hurry(link);
            } else {
                // An ICMP error takes a link down a pong timeout sooner than silence does. The pings must not end
                // sooner for that, or
                // a firewall that rejects would break a ring that outlasts one that drops.
                link.inquiry.awaitedUntilNanos =
                        Math.max(timers.nowNanos(), link.lastPongNanos + link.pongTimeoutNanos) + link.pongTimeoutNanos;
            }
            ask(link);
        }
    }

    private boolean hurries(Link link) {
        long now = timers.nowNanos();
        return isOn()
                && !link.connected
                && (now < link.inquiry.hurriesUntilNanos
                        || (now < link.inquiry.awaitedUntilNanos && above.isAwaited(link.host.id)));
    }

    // ---- answers

    /** A peer that hurries is a Quorate node that has just started, or has just lost this one. */
    void onPing(Link link) {
        Inquiry inquiry = link.inquiry;
        boolean peerHurries = timers.nowNanos() - inquiry.peerAskedNanos < HURRIED_NANOS;
        inquiry.peerAskedNanos = timers.nowNanos();
        if (isOn() && peerHurries && link.enabled && !link.connected && !hurries(link)) {
            hurry(link);
            ask(link);
        }
    }

    /** A pong that came in time, when the heartbeat has seen it. */
    void onPong(Link link, long roundTripNanos) {
        Inquiry inquiry = link.inquiry;
        // it follows a path that has become longer, too, but not a moment's delay
        inquiry.shortestNanos = inquiry.shortestNanos < 0
                ? roundTripNanos
                : Math.min(roundTripNanos, inquiry.shortestNanos + inquiry.shortestNanos / 8 + NANOS_PER_MS / 10);
        close(link);
        boolean asksAgain = countAnswer(link);
        if (asksAgain || (hurries(link) && link.receivedPongs > 0)) {
            ask(link);
        }
    }

    /** A pong that took longer than the ping timeout. It still shows that the host hears this node. */
    void onLatePong(Link link) {
        boolean _ = countAnswer(link);
    }

    /** Returns whether the link is to be asked again at once, to settle its balance. */
    private boolean countAnswer(Link link) {
        if (!isOn() || detection.isBeforeLayout5()) {
            link.inquiry.balance.settle();
            link.inquiry.replayedBalance.settle(timers.nowNanos());
            return false;
        }
        if (detection.isOfLayout5()) {
            if (link.connected || (hurries(link) && above.isAwaited(link.host.id))) {
                return !link.inquiry.replayedBalance.onPong(timers.nowNanos());
            }
            link.inquiry.replayedBalance.settle(timers.nowNanos());
            return false;
        }
        if (link.connected || above.isAwaited(link.host.id)) {
            return !link.inquiry.balance.onPong() && link.connected;
        }
        // A host that the ring does not count on starts afresh. Further pings would make it hurry its link.
        link.inquiry.balance.settle();
        return false;
    }

    /** Whether a link without pongs has been asked often enough to be called silent. */
    boolean isSilent(Link link) {
        return !isOn() || !link.connected || link.inquiry.misses >= MISSES_OF_SILENCE;
    }

    /** See {@link Deafness#isTotal}. */
    boolean isDeaf(Link arrival) {
        return Deafness.isTotal(arrival, detection, timers.nowNanos());
    }

    /** See {@link ReplayedDeafness#dropsJoins}. */
    boolean dropsJoinsOf(Host host) {
        return ReplayedDeafness.dropsJoins(host, detection, timers.nowNanos());
    }

    /** Whether pings are sent whose answers say more of a stall than of the link's latency. */
    boolean isOn() {
        return detection.fastRecovery();
    }

    /** The link has answered, or is down. */
    void close(Link link) {
        Inquiry inquiry = link.inquiry;
        if (!inquiry.isOpen) {
            return;
        }
        inquiry.isOpen = false;
        inquiry.misses = 0;
        inquiry.missesBesideAnswers = 0;
        setBypassed(link, false);
        if (--open == 0) {
            step.cancel();
        }
    }

    // ---- no answers

    private void onStep() {
        for (Host host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && link.inquiry.isOpen && isOverdue(link)) {
                    onMiss(link);
                }
            }
        }
        // counted anew, for a link may have been taken away
        open = 0;
        for (Host host : hosts.all()) {
            for (Link link : host.links) {
                open += link != null && link.inquiry.isOpen ? 1 : 0;
            }
        }
        if (open > 0) {
            step.start(STEP_NANOS);
        }
    }

    private boolean isOverdue(Link link) {
        long waited = timers.nowNanos() - link.inquiry.waitingSinceNanos;
        // to the nearest step
        return waited + STEP_NANOS / 2
                >= patienceNanos(link) + (link.inquiry.misses < QUICK_MISSES ? 0 : 3 * STEP_NANOS);
    }

    private void onMiss(Link link) {
        Inquiry inquiry = link.inquiry;
        if (!link.connected && !hurries(link)) {
            close(link);
            return;
        }
        inquiry.misses++;
        inquiry.replayedBalance.onMiss(Deafness.isTimedOut(link, timers.nowNanos()));
        inquiry.waitingSinceNanos = timers.nowNanos();
        ping(link);
        if (!link.connected || inquiry.isBypassed) {
            return;
        }
        if (!answersElsewhere(link)) {
            ask(link.host);
        } else if (++inquiry.missesBesideAnswers >= MISSES_TO_BYPASS) {
            setBypassed(link, true);
        }
    }

    private static boolean answersElsewhere(Link silent) {
        for (Link other : silent.host.links) {
            if (other != null && other != silent && other.isUp() && other.lastPongNanos >= silent.inquiry.openedNanos) {
                return true;
            }
        }
        return false;
    }

    private void setBypassed(Link link, boolean bypassed) {
        if (link.inquiry.isBypassed != bypassed) {
            link.inquiry.isBypassed = bypassed;
            log.log(
                    Subsystem.KNET,
                    Level.DEBUG,
                    bypassed
                            ? "link: host: %d link: %d is silent and bypassed"
                            : "link: host: %d link: %d is no longer bypassed",
                    link.host.id,
                    link.id);
            selection.route(link.host);
        }
    }
}
