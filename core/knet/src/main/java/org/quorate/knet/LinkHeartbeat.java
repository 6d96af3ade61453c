package org.quorate.knet;

import java.util.List;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timers;
import org.quorate.knet.packet.KnetConstants;
import org.quorate.knet.packet.PingPacket;

/** Sends the periodic pings, and derives the state and latency of each link from the pongs (spec 10 §8). */
final class LinkHeartbeat {
    private static final long NANOS_PER_MICRO = 1_000L;

    /** The error text for a port on which no process listens. */
    private static final String REFUSED = "Connection refused";

    /** ICMP errors that take a link down at the next tick (spec 10 §11.2). */
    private static final List<String> FATAL_ERRORS = List.of(
            REFUSED,
            "Software caused connection abort",
            "Machine is not on the network",
            "Network is unreachable",
            "No route to host",
            "Host is down",
            "Network is down");

    /** How long a link may go unanswered before a warning is logged. This is longer than a restart takes. */
    private static final long SILENCE_NANOS = 30_000_000_000L;

    private final Timers timers;
    private final Log log;
    private final KnetHostTable hosts;
    private final ControlPacketSender control;
    private final LinkSelector selection;
    private final PathMtuDiscovery mtuDiscovery;
    private final LinkProber linkProber;
    private int ticks;

    LinkHeartbeat(
            Timers timers,
            Log log,
            KnetHostTable hosts,
            ControlPacketSender control,
            LinkSelector selection,
            PathMtuDiscovery mtuDiscovery,
            LinkProber linkProber) {
        this.linkProber = linkProber;
        this.timers = timers;
        this.log = log;
        this.hosts = hosts;
        this.control = control;
        this.selection = selection;
        this.mtuDiscovery = mtuDiscovery;
    }

    /** Runs every 200 ms. */
    void onTick() {
        ticks = (ticks + 1) % KnetConstants.TICKS_PER_BACKOFF_STEP;
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && link.enabled && !link.loopback) {
                    tick(link);
                }
            }
        }
    }

    private void tick(Link link) {
        if (ticks == 0) {
            link.backoff = Math.max(1, link.backoff - 1);
            link.adjustTimeout();
        }
        if (!link.transportConnected) {
            goDown(link);
            return;
        }
        long now = timers.nowNanos();
        if (!link.pingSent || now - link.lastPingNanos >= link.pingIntervalNanos) {
            if (!link.pingSent) {
                linkProber.startFastLinkUp(link);
            }
            link.pingSent = true;
            link.lastPingNanos = now;
            link.lastPingBytes = control.ping(link, now, linkProber.announcedSeq(link.host), true);
            linkProber.onPingSent(link);
        }
        if (!link.connected) {
            watchSilence(link, now);
        }
        if (link.pongSeen
                && now - link.lastPongNanos >= link.adjustedTimeoutNanos
                && linkProber.hasProbedEnough(link)) {
            goDown(link);
        }
    }

    /** See {@link Knet#expireYoungLinks}. */
    void expireYoungLinks() {
        long now = timers.nowNanos();
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && link.isUp() && link.pongSeen && now - link.lastPongNanos >= link.timeoutNanos(1)) {
                    goDown(link);
                }
            }
        }
    }

    /** Logs the possible causes once if a link gets no answer for a long time. An ICMP refusal counts as an answer. */
    private void watchSilence(Link link, long now) {
        if (link.heardNanos < 0) {
            link.heardNanos = now;
        }
        if (link.silenceTold || now - link.heardNanos < SILENCE_NANOS) {
            return;
        }
        link.silenceTold = true;
        log.log(
                LogSubsystem.KNET,
                Level.WARNING,
                "node %d (%s link %d): no answer for %d s: the node is down or unreachable, or a firewall drops"
                        + " UDP port %d; allow that port in both directions on both machines",
                link.host.id,
                link.peer,
                link.id,
                SILENCE_NANOS / 1_000_000_000L,
                link.port);
    }

    /**
     * Announces every 8191st sequence number on all links, so that a receiver's window cannot fall a whole wraparound
     * behind (spec 10 §5).
     */
    void pingUntimed(int seq) {
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && link.enabled && !link.loopback) {
                    link.lastPingBytes = control.ping(link, timers.nowNanos(), seq, false);
                }
            }
        }
    }

    /**
     * Returns whether a host that has not yet answered this process answers an earlier one, as it does after a stall.
     * Such a pong must not count, because the host may not know of the restart ({@link LinkProber#announcedSeq}). Each
     * process has a clock of its own, so the timestamp can also lie in the future.
     */
    boolean isForPredecessor(KnetHost host, PingPacket pong) {
        long sentNanos = pong.timestampNanos();
        return !host.hasAnswered && (sentNanos < host.firstPingNanos || sentNanos > timers.nowNanos());
    }

    /** Handles a pong. The checks run in the same order as in kronosnet (spec 10 §8.3). */
    void onPong(Link link, PingPacket pong) {
        long now = timers.nowNanos();
        link.host.hasAnswered = true;
        link.pongSeen = true;
        link.lastPongNanos = now;
        long roundTripNanos = now - pong.timestampNanos();
        if (roundTripNanos < 0 || roundTripNanos > link.pongTimeoutNanos) {
            log.log(
                    LogSubsystem.KNET,
                    Level.DEBUG,
                    "rx: Incoming pong packet from host: %d link: %d has higher latency than pong_timeout. Discarding",
                    link.host.id,
                    link.id);
            linkProber.onLatePong(link);
            return;
        }
        // Extra pings are sent when a node is late, so measuring them would make every link look slow.
        if (!linkProber.isOn() || link.samples == 0 || pong.timestampNanos() <= link.lastPingNanos) {
            measure(link, roundTripNanos);
        }
        countPong(link);
        linkProber.onPong(link, roundTripNanos);
    }

    private static void measure(Link link, long roundTripNanos) {
        link.samples = Math.min(link.samples + 1, link.precision);
        link.latencyMicros =
                (link.latencyMicros * (link.samples - 1) + roundTripNanos / NANOS_PER_MICRO) / link.samples;
        link.statistics.latency(link.latencyMicros);
    }

    private void countPong(Link link) {
        if (!link.enabled || link.connected || link.latencyMicros * NANOS_PER_MICRO >= link.adjustedTimeoutNanos) {
            return;
        }
        if (link.receivedPongs >= link.pongCount) {
            log.log(
                    EventData.of(EventCode.LINK_UP).withNode(link.host.id).withLink(link.id),
                    LogSubsystem.KNET,
                    Level.INFO,
                    "rx: host: %d link: %d is up",
                    link.host.id,
                    link.id);
            comeUp(link);
        } else {
            link.receivedPongs++;
            log.log(
                    LogSubsystem.KNET,
                    Level.DEBUG,
                    "rx: host: %d link: %d received pong: %d",
                    link.host.id,
                    link.id,
                    link.receivedPongs);
        }
    }

    /**
     * Brings a link up because the peer is already sending data on it. The peer considers the link up and has answered
     * a ping on it, so waiting would only lose packets.
     */
    void onEarlyData(Link link) {
        log.log(
                LogSubsystem.KNET,
                Level.DEBUG,
                "rx: host: %d link: %d received data during valid ping/pong activity. Force link up.",
                link.host.id,
                link.id);
        comeUp(link);
    }

    /** Handles an ICMP error for a packet that was sent on this link. */
    void onPeerError(Link link, String errnoText) {
        if (errnoText.equals(REFUSED)) {
            link.heardNanos = timers.nowNanos();
        }
        if (FATAL_ERRORS.contains(errnoText) && link.isUp()) {
            log.log(LogSubsystem.KNET, Level.DEBUG, "udp: Setting down host %d link %d", link.host.id, link.id);
            link.transportConnected = false;
        }
    }

    private void comeUp(Link link) {
        link.connected = true;
        link.wasEverUp = true;
        link.statistics.upCount++;
        mtuDiscovery.onLinkJoined(link);
        selection.reselect(link.host);
    }

    /** Takes the link down and resets its state. It is pinged again at the next tick. */
    void goDown(Link link) {
        boolean wasUp = link.connected;
        link.receivedPongs = 0;
        link.pongSeen = false;
        link.backoff = KnetConstants.MAX_BACKOFF;
        link.adjustTimeout();
        link.transportConnected = true;
        link.mtuRunDue = true;
        linkProber.close(link);
        if (!wasUp) {
            return;
        }
        link.connected = false;
        link.heardNanos = timers.nowNanos();
        link.silenceTold = false;
        link.statistics.downCount++;
        log.log(
                EventData.of(EventCode.LINK_DOWN).withNode(link.host.id).withLink(link.id),
                LogSubsystem.KNET,
                Level.INFO,
                "link: host: %d link: %d is down",
                link.host.id,
                link.id);
        mtuDiscovery.onLinkLost(link);
        selection.reselect(link.host);
        linkProber.onLinkLost(link);
    }
}
