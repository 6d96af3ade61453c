package org.quorate.knet;

import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.LinkMode;

/** Decides which links carry the data of a host, and so whether it is reachable (spec 10 §9). */
final class LinkSelector {
    private final Log log;
    private LinkMode mode = LinkMode.PASSIVE;
    private boolean changed;

    LinkSelector(Log log) {
        this.log = log;
    }

    LinkMode mode() {
        return mode;
    }

    void setMode(LinkMode mode) {
        this.mode = mode;
    }

    /** Records a change that involves no reselection, namely the removal of a host. */
    void markChanged() {
        changed = true;
    }

    /** Returns whether anything was reselected since the last call. */
    boolean takeChanged() {
        boolean result = changed;
        changed = false;
        return result;
    }

    /**
     * Selects the host's links again and updates its reachability. It must be called after every change to one of its
     * links.
     */
    void reselect(KnetHost host) {
        changed = true;
        if (host.self) {
            return;
        }
        route(host);
        if (mode == LinkMode.PASSIVE) {
            log.log(
                    LogSubsystem.KNET,
                    Level.INFO,
                    "host: host: %d (passive) best link: %d (pri: %d)",
                    host.id,
                    host.bestLink,
                    priority(host.link(host.bestLink)));
        } else {
            log.log(LogSubsystem.KNET, Level.INFO, "host: host: %d has %d active links", host.id, host.activeCount);
        }
        if (host.activeCount == 0) {
            log.log(
                    EventData.of(EventCode.NO_ACTIVE_LINKS).withNode(host.id),
                    LogSubsystem.KNET,
                    Level.WARNING,
                    "host: host: %d has no active links",
                    host.id);
        }
        boolean reachable = host.activeCount > 0;
        if (host.reachable && !reachable) {
            host.sender.clear();
        }
        host.reachable = reachable;
    }

    /**
     * Selects the data links again without logging or updating reachability. That is enough when a link starts or stops
     * being bypassed.
     */
    void route(KnetHost host) {
        if (mode == LinkMode.PASSIVE) {
            selectBest(host);
        } else {
            selectAll(host);
        }
    }

    /**
     * Returns whether the link may be selected. A bypassed link qualifies only if all other active links are bypassed
     * too.
     */
    private static boolean isUsable(Link link) {
        if (!link.isActive()) {
            return false;
        }
        if (link.linkProbeState.isBypassed) {
            for (Link other : link.host.links) {
                if (other != null && other.isActive() && !other.linkProbeState.isBypassed) {
                    return false;
                }
            }
        }
        return true;
    }

    private static int priority(@Nullable Link link) {
        return link == null ? 0 : link.priority;
    }

    private static void selectBest(KnetHost host) {
        Link best = null;
        for (Link link : host.links) {
            if (link != null && isUsable(link) && (best == null || link.priority > best.priority)) {
                best = link;
            }
        }
        host.nextActive = 0;
        host.activeCount = 0;
        if (best != null) {
            host.active[host.activeCount++] = best;
            host.bestLink = best.id;
        }
    }

    private static void selectAll(KnetHost host) {
        host.activeCount = 0;
        for (Link link : host.links) {
            if (link != null && isUsable(link)) {
                host.active[host.activeCount++] = link;
            }
        }
        if (host.nextActive >= host.activeCount) {
            host.nextActive = 0;
        }
    }
}
