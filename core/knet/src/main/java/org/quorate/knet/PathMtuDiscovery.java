package org.quorate.knet;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.knet.crypto.CryptoOverhead;
import org.quorate.knet.crypto.CryptoSlots;
import org.quorate.knet.packet.KnetConstants;

/**
 * Finds the largest packet that each link carries (spec 10 §10). A pass visits the links that are due in turn, with one
 * probe outstanding at a time. The data MTU is the smallest result of all connected links.
 */
final class PathMtuDiscovery {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long FIRST_RETRY_NANOS = NANOS_PER_SECOND / 5;
    private static final int MOST_DOUBLINGS = 16;

    /**
     * How often a probe is sent within its timeout. If it is sent only once, 10 % packet loss makes a path look
     * unusable about twice an hour.
     */
    private static final int SENDINGS = 6;

    private final Timers timers;
    private final Log log;
    private final KnetHostTable hosts;
    private final CryptoSlots crypto;
    private final ControlPacketSender control;
    private final LinkSelector selection;
    private final Timer replyTimer;

    private long intervalNanos = 60 * NANOS_PER_SECOND;
    private int manualMtu;
    private int sendings = 1;
    private boolean rerunRequested;
    private int dataMtu;

    private final Deque<Link> pending = new ArrayDeque<>();
    private @Nullable Search current;

    /** The state of the binary search on one link (spec 10 §10.3). Sizes are in bytes and cover the whole IP packet. */
    private static final class Search {
        final Link link;
        /** The number of sizes tried so far. */
        int attempt;
        /** The largest size that was answered. */
        int good;
        /** The smallest size that was not answered, or 0 if there is none yet. */
        int bad;
        /** The size of the outstanding probe. */
        int probe;

        long probeSentNanos;

        int repeatsLeft;
        /** The timeout of the outstanding probe. */
        long allowedNanos;
        /** The MTU that the kernel reported when it refused a probe, or 0 if it has not. */
        int reportedKernelMtu;

        boolean misconfigurationReported;

        Search(Link link) {
            this.link = link;
            this.good = link.lastPingBytes + link.overhead();
        }

        int halfWay() {
            return (good + bad) / 2;
        }

        /** Returns whether no size above the answered probe is left to try, given the cipher's block size. */
        boolean isExact(int block) {
            if (block > 0) {
                return probe + block >= KnetConstants.MAX_PROBE || (bad != 0 && bad <= probe + block);
            }
            return probe == KnetConstants.MAX_PROBE || bad == probe + 1 || bad == good;
        }
    }

    PathMtuDiscovery(
            Timers timers,
            Log log,
            KnetHostTable hosts,
            CryptoSlots crypto,
            ControlPacketSender control,
            LinkSelector selection,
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
        this.dataMtu = CryptoOverhead.CLEAR.minimumDataMtu();
    }

    /** Returns the number of payload bytes per packet that fit every connected link. */
    int dataMtu() {
        return dataMtu;
    }

    void setInterval(int seconds) {
        intervalNanos = seconds * NANOS_PER_SECOND;
        debug("handle: PMTUd interval set to: %d seconds", seconds);
    }

    /** Sets whether a probe is resent while its reply is outstanding. */
    void setRepeating(boolean repeating) {
        sendings = repeating ? SENDINGS : 1;
    }

    /** Sets a fixed packet size, or enables discovery if it is 0. */
    void setManualMtu(int mtu) {
        manualMtu = mtu;
        info("pmtud: MTU manually set to: %d", mtu);
        requestRerun("pmtud");
    }

    /**
     * Probes all links again, starting at the next tick. A pass in progress is abandoned, and the previous results stay
     * in effect.
     */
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

    /** Falls back to the minimum data MTU, which fits every path, until discovery has run again. */
    void resetDataMtu() {
        dataMtu = crypto.sizes().minimumDataMtu();
        log.log(LogSubsystem.TOTEM, Level.DEBUG, "Knet pMTU change: %d", dataMtu);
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

    /** Runs every 200 ms. */
    void onTick() {
        if (current != null) {
            return;
        }
        boolean forced = rerunRequested;
        if (forced) {
            rerunRequested = false;
            debug("pmtud: PMTUd request to rerun has been received");
        }
        for (KnetHost host : hosts.all()) {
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
     * Returns the time between two searches on a link. A few lost probes look like a path with a tiny MTU, and such a
     * link gets no data. It therefore does not wait a whole interval for its next search (docs/reference/differences.md
     * 24). If the MTU really is that small, the retries back off exponentially.
     */
    private long pauseNanos(Link link) {
        return link.validMtu || manualMtu != 0
                ? intervalNanos
                : Math.min(intervalNanos, FIRST_RETRY_NANOS << Math.min(link.failedMtuSearches - 1, MOST_DOUBLINGS));
    }

    /**
     * Handles a reply on a link. A late reply to an earlier probe is ignored, because it says nothing about the current
     * one.
     */
    void onReply(Link link, int size) {
        Search search = searchOn(link);
        if (search == null || size != search.probe) {
            return;
        }
        replyTimer.cancel();
        long waited = timers.nowNanos() - search.probeSentNanos;
        if (crypto.sending() != null
                && waited < search.allowedNanos / 2
                && link.cryptoTimeoutMultiplier > KnetConstants.MIN_CRYPTO_TIMEOUT_MULTIPLIER) {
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

    /** Returns whether a probe is outstanding on this link. */
    boolean isProbing(Link link) {
        return searchOn(link) != null;
    }

    private @Nullable Search searchOn(Link link) {
        return current != null && current.link == link ? current : null;
    }

    /**
     * Handles the kernel's refusal of a datagram on this link.
     *
     * @param kernelMtu the largest IP packet that the kernel would accept, or 0 if it did not report one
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
            // A pass in progress continues. Refusals of data come in bursts, and restarting for each would keep the
            // pass from ever finishing.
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
        nextProbe(search, KnetConstants.MAX_PROBE);
    }

    private void nextProbe(Search search, int size) {
        Link link = search.link;
        if (++search.attempt > KnetConstants.PMTUD_MAX_ATTEMPTS) {
            log.log(
                    LogSubsystem.KNET,
                    Level.ERROR,
                    "pmtud: Aborting PMTUD process: Too many attempts. MTU might have changed during discovery.");
            fail(link);
            return;
        }
        CryptoOverhead sizes = crypto.sizes();
        int userData = sizes.maxUserData(size - link.overhead());
        if (userData <= 0) {
            debug("pmtud: Aborting PMTUD process: link mtu smaller than crypto header detected (link might have been"
                    + " disconnected)");
            fail(link);
            return;
        }
        search.probe = sizes.wire(userData + KnetConstants.FULL_HEADER) + link.overhead();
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
        int clearLength = crypto.sizes().maxUserData(search.probe - search.link.overhead()) + KnetConstants.FULL_HEADER;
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
        if (crypto.sending() != null && link.cryptoTimeoutMultiplier < KnetConstants.MAX_CRYPTO_TIMEOUT_MULTIPLIER) {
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
                        LogSubsystem.KNET,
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
        for (KnetHost host : hosts.all()) {
            for (Link link : host.links) {
                if (link != null && !link.loopback && link.isActive()) {
                    smallest = Math.min(smallest, link.mtu);
                }
            }
        }
        if (smallest != Integer.MAX_VALUE && smallest != dataMtu) {
            dataMtu = smallest;
            log.log(LogSubsystem.TOTEM, Level.DEBUG, "Knet pMTU change: %d", dataMtu);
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
                LogSubsystem.KNET,
                Level.WARNING,
                "pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: %d bytes for host %d link %d but"
                        + " the other node is not acknowledging packets of this size. ",
                mtu,
                link.host.id,
                link.id);
        log.log(
                LogSubsystem.KNET,
                Level.WARNING,
                "pmtud: This can be caused by this node interface MTU too big or a network device that does not support or"
                        + " has been misconfigured to manage MTU of this size, or packet loss. ");
    }

    private void info(String template, Object... arguments) {
        log.log(LogSubsystem.KNET, Level.INFO, template, arguments);
    }

    private void debug(String template, Object... arguments) {
        log.log(LogSubsystem.KNET, Level.DEBUG, template, arguments);
    }
}
