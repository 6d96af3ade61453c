package org.quorate.knet;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.Subsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.knet.crypto.CryptoSlots;
import org.quorate.knet.crypto.PacketSizes;
import org.quorate.knet.packet.Protocol;

/**
 * Finds the largest packet each link carries (spec 10 §10). A pass visits the links that are due one after the other, with one
 * probe outstanding; the data MTU is the smallest result of all connected links.
 */
final class PathMtuDiscovery {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long FIRST_RETRY_NANOS = NANOS_PER_SECOND / 5;
    private static final int MOST_DOUBLINGS = 16;

    /** Of one probe within its time. With one, 10 % loss looks like a path that carries nothing, about twice an hour. */
    private static final int SENDINGS = 6;

    private final Timers timers;
    private final Log log;
    private final HostTable hosts;
    private final CryptoSlots crypto;
    private final ControlSender control;
    private final LinkSelection selection;
    private final Timer replyTimer;

    private long intervalNanos = 60 * NANOS_PER_SECOND;
    private int manualMtu;
    private int sendings = 1;
    private boolean rerunRequested;
    private int dataMtu;

    private final Deque<Link> pending = new ArrayDeque<>();
    private @Nullable Search current;

    /** The bisection on one link (spec 10 §10.3). Sizes are bytes of the whole IP packet. */
    private static final class Search {
        final Link link;
        /** Sizes tried so far. */
        int attempt;
        /** The largest size that was answered. */
        int good;
        /** The smallest size that was not, 0 while there is none. */
        int bad;
        /** The size on its way. */
        int probe;

        long probeSentNanos;

        int repeatsLeft;
        /** How long its answer may take. */
        long allowedNanos;
        /** What the kernel said when it refused a probe, else 0. */
        int reportedKernelMtu;

        boolean misconfigurationReported;

        Search(Link link) {
            this.link = link;
            this.good = link.lastPingBytes + link.overhead();
        }

        int halfWay() {
            return (good + bad) / 2;
        }

        /** Whether nothing larger than the answered probe is left to try, given a cipher's blocks. */
        boolean isExact(int block) {
            if (block > 0) {
                return probe + block >= Protocol.MAX_PROBE || (bad != 0 && bad <= probe + block);
            }
            return probe == Protocol.MAX_PROBE || bad == probe + 1 || bad == good;
        }
    }

    PathMtuDiscovery(
            Timers timers,
            Log log,
            HostTable hosts,
            CryptoSlots crypto,
            ControlSender control,
            LinkSelection selection,
            Runnable afterTimer) {
        this.timers = timers;
        this.log = log;
        this.hosts = hosts;
        this.crypto = crypto;
        this.control = control;
        this.selection = selection;
        this.replyTimer = timers.create("pmtud reply", () -> {
            onReplyTimeout();
            afterTimer.run();
        });
        this.dataMtu = PacketSizes.CLEAR.minimumDataMtu();
    }

    /** User bytes per packet that fit every connected link. */
    int dataMtu() {
        return dataMtu;
    }

    void setInterval(int seconds) {
        intervalNanos = seconds * NANOS_PER_SECOND;
        debug("handle: PMTUd interval set to: %d seconds", seconds);
    }

    /** Whether a probe is sent again while its answer is waited for. */
    void setRepeating(boolean repeating) {
        sendings = repeating ? SENDINGS : 1;
    }

    /** 0 discovers, anything else is the packet size to use. */
    void setManualMtu(int mtu) {
        manualMtu = mtu;
        info("pmtud: MTU manually set to: %d", mtu);
        requestRerun("pmtud");
    }

    /** Looks again at all links from the next tick on; a pass under way is abandoned, old values stay. */
    void requestRerun(String subsystem) {
        if (current != null) {
            debug("pmtud: PMTUD for host: %d link: %d has been rescheduled", current.link.host.id, current.link.id);
            abandonPass();
        }
        requestNextPass(subsystem);
    }

    private void requestNextPass(String subsystem) {
        if (!rerunRequested) {
            rerunRequested = true;
            debug("%s: Notifying PMTUd to rerun", subsystem);
        }
    }

    /** Until the paths are known again, data keeps to what always passes. */
    void resetDataMtu() {
        dataMtu = crypto.sizes().minimumDataMtu();
        log.log(Subsystem.TOTEM, Level.DEBUG, "Knet pMTU change: %d", dataMtu);
        debug("link: PMTUd has been reset to default");
    }

    void onLinkJoined(Link link) {
        info("link: Resetting MTU for link %d because host %d joined", link.id, link.host.id);
        resetDataMtu();
        requestRerun("link");
    }

    void onLinkLost(Link link) {
        pending.remove(link);
        if (isProbing(link)) {
            replyTimer.cancel();
            current = null;
            startNext();
        }
    }

    /** Every 200 ms. */
    void onTick() {
        if (current != null) {
            return;
        }
        boolean forced = rerunRequested;
        if (forced) {
            rerunRequested = false;
            debug("pmtud: PMTUd request to rerun has been received");
        }
        for (Host host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && isDue(link, forced)) {
                    pending.add(link);
                }
            }
        }
        if (!pending.isEmpty()) {
            startNext();
        }
    }

    private boolean isDue(Link link, boolean forced) {
        return link.isUp()
                && !link.loopback
                && link.lastPingBytes > 0
                && (forced || link.mtuRunDue || timers.nowNanos() - link.lastMtuRunNanos >= pauseNanos(link));
    }

    /**
     * A few lost probes look like a path that carries next to nothing, and such a link gets no data. So it does not wait a whole interval for
     * its next search (docs/operating/differences.md 24). A path that really is so narrow is asked less and less often.
     */
    private long pauseNanos(Link link) {
        return link.validMtu || manualMtu != 0
                ? intervalNanos
                : Math.min(intervalNanos, FIRST_RETRY_NANOS << Math.min(link.failedMtuSearches - 1, MOST_DOUBLINGS));
    }

    /** A reply came in on a link. One of an earlier probe, late, says nothing about the present one. */
    void onReply(Link link, int size) {
        Search search = searchOn(link);
        if (search == null || size != search.probe) {
            return;
        }
        replyTimer.cancel();
        long waited = timers.nowNanos() - search.probeSentNanos;
        if (crypto.sending() != null
                && waited < search.allowedNanos / 2
                && link.cryptoTimeoutMultiplier > Protocol.MIN_CRYPTO_TIMEOUT_MULTIPLIER) {
            link.cryptoTimeoutMultiplier /= 2;
            debug(
                    "pmtud: Decreasing PMTUd response timeout multiplier to (%d) for host %d link: %d",
                    link.cryptoTimeoutMultiplier, link.host.id, link.id);
        }
        if (search.isExact(crypto.sizes().blockBytes())) {
            succeed(link, crypto.sizes().maxUserData(search.probe - link.overhead()));
            return;
        }
        search.good = search.probe;
        nextProbe(search, search.halfWay());
    }

    /** Whether a probe is on its way over this link. */
    boolean isProbing(Link link) {
        return searchOn(link) != null;
    }

    private @Nullable Search searchOn(Link link) {
        return current != null && current.link == link ? current : null;
    }

    /**
     * The kernel refused a datagram to this link.
     *
     * @param kernelMtu largest IP packet it would take, 0 if it did not say
     */
    void onSendRefused(Link link, int kernelMtu) {
        if (kernelMtu > 0) {
            debug("udp: detected kernel MTU: %d", kernelMtu);
        }
        Search search = searchOn(link);
        if (search != null && (kernelMtu == 0 || kernelMtu < search.probe)) {
            replyTimer.cancel();
            search.reportedKernelMtu = kernelMtu;
            search.bad = kernelMtu > 0 ? kernelMtu + 1 : search.probe;
            nextProbe(search, kernelMtu > 0 ? kernelMtu : search.halfWay());
        } else if (search == null || kernelMtu != search.reportedKernelMtu) {
            // a pass under way goes on: refused data comes in bursts and would keep it from ever ending
            requestNextPass("udp");
        }
    }

    private void startNext() {
        Link link = pending.poll();
        if (link == null) {
            current = null;
            finishPass();
            return;
        }
        Search search = new Search(link);
        current = search;
        if (manualMtu != 0) {
            succeed(link, crypto.sizes().maxUserData(manualMtu - link.overhead()));
            return;
        }
        debug("pmtud: Starting PMTUD for host: %d link: %d", link.host.id, link.id);
        nextProbe(search, Protocol.MAX_PROBE);
    }

    private void nextProbe(Search search, int size) {
        Link link = search.link;
        if (++search.attempt > Protocol.PMTUD_MAX_ATTEMPTS) {
            log.log(
                    Subsystem.KNET,
                    Level.ERROR,
                    "pmtud: Aborting PMTUD process: Too many attempts. MTU might have changed during discovery.");
            fail(link);
            return;
        }
        PacketSizes sizes = crypto.sizes();
        int userData = sizes.maxUserData(size - link.overhead());
        if (userData <= 0) {
            debug("pmtud: Aborting PMTUD process: link mtu smaller than crypto header detected (link might have been"
                    + " disconnected)");
            fail(link);
            return;
        }
        search.probe = sizes.wire(userData + Protocol.FULL_HEADER) + link.overhead();
        sendProbe(search);
    }

    private void sendProbe(Search search) {
        Link link = search.link;
        search.probeSentNanos = timers.nowNanos();
        search.allowedNanos = link.adjustedTimeoutNanos * (crypto.sending() == null ? 1 : link.cryptoTimeoutMultiplier);
        search.repeatsLeft = sendings - 1;
        transmitProbe(search);
    }

    private void transmitProbe(Search search) {
        int clearLength = crypto.sizes().maxUserData(search.probe - search.link.overhead()) + Protocol.FULL_HEADER;
        replyTimer.start(search.allowedNanos / sendings);
        control.probe(search.link, clearLength, search.probe);
    }

    private void onReplyTimeout() {
        Search search = current;
        if (search == null) {
            return;
        }
        if (search.repeatsLeft > 0) {
            search.repeatsLeft--;
            transmitProbe(search);
            return;
        }
        Link link = search.link;
        if (crypto.sending() != null && link.cryptoTimeoutMultiplier < Protocol.MAX_CRYPTO_TIMEOUT_MULTIPLIER) {
            link.cryptoTimeoutMultiplier *= 2;
            debug(
                    "pmtud: Increasing PMTUd response timeout multiplier to (%d) for host %d link: %d",
                    link.cryptoTimeoutMultiplier, link.host.id, link.id);
            sendProbe(search);
            return;
        }
        reportMisconfiguration(search);
        search.bad = search.probe;
        nextProbe(search, search.halfWay());
    }

    private void succeed(Link link, int mtu) {
        markRun(link);
        int minimum = crypto.sizes().minimumDataMtu();
        if (mtu < minimum) {
            info("pmtud: Invalid MTU detected for host: %d link: %d mtu: %d", link.host.id, link.id, mtu);
            setValid(link, false);
        } else {
            if (mtu != link.mtu) {
                log.log(
                        EventData.of(EventCode.MTU_CHANGED)
                                .withNode(link.host.id)
                                .withLink(link.id)
                                .withAmount(mtu),
                        Subsystem.KNET,
                        Level.INFO,
                        "pmtud: PMTUD link change for host: %d link: %d from %d to %d",
                        link.host.id,
                        link.id,
                        link.mtu,
                        mtu);
            }
            link.mtu = mtu;
            debug("pmtud: PMTUD completed for host: %d link: %d current link mtu: %d", link.host.id, link.id, link.mtu);
            setValid(link, true);
        }
        startNext();
    }

    private void fail(Link link) {
        markRun(link);
        setValid(link, false);
        startNext();
    }

    private void markRun(Link link) {
        link.mtuRunDue = false;
        link.lastMtuRunNanos = timers.nowNanos();
    }

    private void setValid(Link link, boolean valid) {
        link.failedMtuSearches = valid ? 0 : link.failedMtuSearches + 1;
        if (link.validMtu != valid) {
            link.validMtu = valid;
            selection.reselect(link.host);
        }
    }

    private void abandonPass() {
        replyTimer.cancel();
        pending.clear();
        current = null;
    }

    private void finishPass() {
        int smallest = Integer.MAX_VALUE;
        for (Host host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && !link.loopback && link.isActive()) {
                    smallest = Math.min(smallest, link.mtu);
                }
            }
        }
        if (smallest != Integer.MAX_VALUE && smallest != dataMtu) {
            dataMtu = smallest;
            log.log(Subsystem.TOTEM, Level.DEBUG, "Knet pMTU change: %d", dataMtu);
            info("pmtud: Global data MTU changed to: %d", dataMtu);
        }
    }

    private void reportMisconfiguration(Search search) {
        Link link = search.link;
        if (search.misconfigurationReported) {
            return;
        }
        search.misconfigurationReported = true;
        int mtu = search.reportedKernelMtu > 0 ? search.reportedKernelMtu : search.probe;
        log.log(
                EventData.of(EventCode.MTU_UNACKNOWLEDGED)
                        .withNode(link.host.id)
                        .withLink(link.id)
                        .withAmount(mtu),
                Subsystem.KNET,
                Level.WARNING,
                "pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: %d bytes for host %d link %d but"
                        + " the other node is not acknowledging packets of this size. ",
                mtu,
                link.host.id,
                link.id);
        log.log(
                Subsystem.KNET,
                Level.WARNING,
                "pmtud: This can be caused by this node interface MTU too big or a network device that does not support or"
                        + " has been misconfigured to manage MTU of this size, or packet loss. ");
    }

    private void info(String template, Object... arguments) {
        log.log(Subsystem.KNET, Level.INFO, template, arguments);
    }

    private void debug(String template, Object... arguments) {
        log.log(Subsystem.KNET, Level.DEBUG, template, arguments);
    }
}
