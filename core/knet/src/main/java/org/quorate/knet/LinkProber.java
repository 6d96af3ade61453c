package org.quorate.knet;

import java.util.function.IntSupplier;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.FailureDetectionSettings;

/**
 * Sends pings in addition to those of the heartbeat (docs/internals/failure-detection.md). A ping that is not answered in time
 * is repeated, so that a link goes down only if it is really silent, and not because two pongs were lost. A link that
 * stays silent while another link to the same host answers is bypassed long before it goes down. Peers see ordinary
 * pings and answer them as usual.
 */
final class LinkProber {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * The time that an answer may take on top of two round trips, because a process has to be woken up on each side.
     */
    private static final long STEP_NANOS = 25 * NANOS_PER_MS;

    /** The number of missed pongs after which a link is pinged four times less often. */
    private static final int QUICK_MISSES = 4;

    /**
     * The number of missed pongs before a link counts as silent. A node that was stalled has sent no pings, so it
     * blames no other node.
     */
    private static final int MISSES_OF_SILENCE = 6;

    /**
     * The number of missed pongs before a link is bypassed. One is not enough: a process that was stopped answers on
     * all its links, but not on all at once.
     */
    private static final int MISSES_TO_BYPASS = 2;

    /**
     * A peer whose pings arrive less than this apart is in fast link-up mode. Heartbeat pings are never this close
     * together.
     */
    private static final long HURRIED_NANOS = 100 * NANOS_PER_MS;

    private final Timers timers;
    private final Log log;
    private final KnetHostTable hosts;
    private final ControlPacketSender control;
    private final LinkSelector selection;
    private final KnetListener above;
    private final PingFailureDetector detector;
    private final Timer step;
    private FailureDetectionSettings detection = FailureDetectionSettings.BY_TIMEOUTS;
    private int open;
    private IntSupplier lastSeq = () -> 0;

    LinkProber(
            Timers timers,
            Log log,
            KnetHostTable hosts,
            ControlPacketSender control,
            LinkSelector selection,
            KnetListener above) {
        this.timers = timers;
        this.log = log;
        this.hosts = hosts;
        this.control = control;
        this.selection = selection;
        this.above = above;
        this.step = timers.create("unanswered pings", this::onStep);
        this.detector = new PingFailureDetector(timers, this, above);
    }

    PingFailureDetector detector() {
        return detector;
    }

    /**
     * Applies the settings. Without {@code fast_recovery}, requested pings are still sent, but missing answers are not
     * followed up.
     */
    void configure(FailureDetectionSettings next) {
        if (isOn() && !next.fastRecovery()) {
            for (KnetHost host : hosts.all()) {
                for (Link link : host.links) {
                    if (link != null) {
                        close(link);
                    }
                }
            }
        }
        detection = next;
    }

    /** Sets the source of the sequence number of this node's last message, which every ping carries. */
    void connect(IntSupplier source) {
        lastSeq = source;
    }

    /**
     * Returns the sequence number for a timed ping. A 0 informs the host that this node has restarted and numbers its
     * messages from the beginning (spec 10 §6.4). kronosnet sends 0 for several ping intervals, until its first link is
     * up. In fast link-up mode, a link can be up before another host has received a single ping, and that host would
     * drop up to 4096 messages as duplicates. Each host therefore gets 0 until it answers; no message is sent to it
     * before that.
     */
    int announcedSeq(KnetHost host) {
        return isOn() && !host.hasAnswered ? 0 : lastSeq.getAsInt();
    }

    /** Returns how long an answer on this link may take. */
    private static long answerTimeoutNanos(Link link) {
        return STEP_NANOS + 2 * Math.max(0, link.linkProbeState.shortestNanos);
    }

    // ---- sending pings

    /** Pings every link of the host that is up, except those on which an answer is already outstanding. */
    void probe(KnetHost host) {
        for (Link link : host.links) {
            if (link != null && link.isUp() && !link.loopback) {
                probe(link);
            }
        }
    }

    /** Pings the link, unless an answer is already outstanding. */
    void probe(Link link) {
        if (!link.linkProbeState.isOpen) {
            ping(link);
        }
    }

    void ping(Link link) {
        link.lastPingBytes = control.ping(link, timers.nowNanos(), announcedSeq(link.host), true);
        onPingSent(link);
    }

    /**
     * Records any ping, including heartbeat pings and lease renewals. These must not restart the wait for the answer to
     * an earlier ping: misses would be counted later, and a dead link would stay up for longer.
     */
    void onPingSent(Link link) {
        LinkProbeState linkProbeState = link.linkProbeState;
        detector.onPingSent(link);
        if (!linkProbeState.isOpen) {
            restartWait(link);
        }
        if (isOn() && !linkProbeState.isOpen && (link.connected || isInFastLinkUp(link))) {
            linkProbeState.isOpen = true;
            linkProbeState.openedNanos = timers.nowNanos();
            open++;
            if (!step.isArmed()) {
                step.start(STEP_NANOS);
            }
        }
    }

    /** Counts the time until the link's next missed pong from now. */
    private void restartWait(Link link) {
        link.linkProbeState.waitingSinceNanos = timers.nowNanos();
    }

    /**
     * Puts a link into fast link-up mode, in which it comes up as quickly as it answers. This is not always done: links
     * between corosync nodes take several ping intervals, and a ring stalls from the moment its first member sees a new
     * node until the last one does.
     */
    void startFastLinkUp(Link link) {
        link.linkProbeState.hurriesUntilNanos = timers.nowNanos() + link.pongTimeoutNanos;
    }

    /** Handles a link that went down. */
    void onLinkLost(Link link) {
        if (isOn() && !link.host.reachable) {
            detector.onLastLinkLost(link);
        }
    }

    private boolean isInFastLinkUp(Link link) {
        long now = timers.nowNanos();
        return isOn()
                && !link.connected
                && (now < link.linkProbeState.hurriesUntilNanos
                        || (now < link.linkProbeState.awaitedUntilNanos && above.isAwaited(link.host.id)));
    }

    // ---- handling answers

    /**
     * Handles a ping. A peer in fast link-up mode is a Quorate node that has just started or has just lost this node,
     * so this node enters that mode too.
     */
    void onPing(Link link) {
        LinkProbeState linkProbeState = link.linkProbeState;
        boolean peerHurries = timers.nowNanos() - linkProbeState.peerAskedNanos < HURRIED_NANOS;
        linkProbeState.peerAskedNanos = timers.nowNanos();
        if (isOn() && peerHurries && link.enabled && !link.connected && !isInFastLinkUp(link)) {
            startFastLinkUp(link);
            probe(link);
        }
    }

    /** Handles a pong that arrived in time, after the heartbeat has processed it. */
    void onPong(Link link, long roundTripNanos) {
        LinkProbeState linkProbeState = link.linkProbeState;
        // The minimum grows slowly, so that it follows a path that has become longer but ignores a brief delay.
        linkProbeState.shortestNanos = linkProbeState.shortestNanos < 0
                ? roundTripNanos
                : Math.min(
                        roundTripNanos,
                        linkProbeState.shortestNanos + linkProbeState.shortestNanos / 8 + NANOS_PER_MS / 10);
        close(link);
        boolean asksAgain = detector.onPong(link);
        if (asksAgain || (isInFastLinkUp(link) && link.receivedPongs > 0)) {
            probe(link);
        }
    }

    /**
     * Handles a pong that took longer than the ping timeout. It still shows that the host receives this node's packets.
     */
    void onLatePong(Link link) {
        boolean _ = detector.onPong(link);
    }

    /** Returns whether a link without pongs has been pinged often enough to count as silent. */
    boolean hasProbedEnough(Link link) {
        return !isOn() || !link.connected || link.linkProbeState.misses >= MISSES_OF_SILENCE;
    }

    /** Returns whether extra pings are sent. Their round trips reflect stalls more than the latency of the link. */
    boolean isOn() {
        return detection.fastRecovery();
    }

    /** Stops probing a link that has answered or is down. */
    void close(Link link) {
        LinkProbeState linkProbeState = link.linkProbeState;
        if (!linkProbeState.isOpen) {
            return;
        }
        linkProbeState.isOpen = false;
        linkProbeState.misses = 0;
        linkProbeState.missesBesideAnswers = 0;
        setBypassed(link, false);
        if (--open == 0) {
            step.cancel();
        }
    }

    // ---- handling missing answers

    private void onStep() {
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && link.linkProbeState.isOpen && isOverdue(link)) {
                    onMiss(link);
                }
            }
        }
        // The open probes are counted again, because a link may have been removed.
        open = 0;
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                open += link != null && link.linkProbeState.isOpen ? 1 : 0;
            }
        }
        if (open > 0) {
            step.start(STEP_NANOS);
        }
    }

    private boolean isOverdue(Link link) {
        long waited = timers.nowNanos() - link.linkProbeState.waitingSinceNanos;
        // The time is rounded to the nearest step.
        return waited + STEP_NANOS / 2
                >= answerTimeoutNanos(link) + (link.linkProbeState.misses < QUICK_MISSES ? 0 : 3 * STEP_NANOS);
    }

    private void onMiss(Link link) {
        LinkProbeState linkProbeState = link.linkProbeState;
        if (!link.connected && !isInFastLinkUp(link)) {
            close(link);
            return;
        }
        linkProbeState.misses++;
        restartWait(link);
        ping(link);
        if (!link.connected || linkProbeState.isBypassed) {
            return;
        }
        if (!answersElsewhere(link)) {
            probe(link.host);
        } else if (++linkProbeState.missesBesideAnswers >= MISSES_TO_BYPASS) {
            setBypassed(link, true);
        }
    }

    private static boolean answersElsewhere(Link silent) {
        for (Link other : silent.host.links) {
            if (other != null
                    && other != silent
                    && other.isUp()
                    && other.lastPongNanos >= silent.linkProbeState.openedNanos) {
                return true;
            }
        }
        return false;
    }

    private void setBypassed(Link link, boolean bypassed) {
        if (link.linkProbeState.isBypassed != bypassed) {
            link.linkProbeState.isBypassed = bypassed;
            log.log(
                    LogSubsystem.KNET,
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
