package org.quorate.knet;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.LinkParameters;
import org.quorate.knet.receive.PeerReceiveState;

/** A configured node, which may be the local one, with its links and its receive state. */
public final class KnetHost {
    final int id;
    final boolean self;
    final @Nullable Link[] links = new @Nullable Link[LinkParameters.MAX_LINKS];
    final PeerReceiveState sender = new PeerReceiveState();
    final MembershipLease lease;

    /** The links on which data is currently sent, as chosen by {@link LinkSelector}. */
    final Link[] active = new Link[LinkParameters.MAX_LINKS];

    int activeCount;
    /** The index in {@link #active} of the link for the next message in round-robin mode. */
    int nextActive;
    /** The most recent best link in passive mode. The log names it even after it has gone down. */
    int bestLink;

    /** Whether links were added, removed or given another priority, so that the best one must be chosen again. */
    boolean linksChanged;

    /** When this process first pinged the host. */
    long firstPingNanos = Long.MAX_VALUE;

    /** Whether the host has answered a ping of this process. */
    boolean hasAnswered;

    boolean reachable;
    boolean reportedReachable;
    final boolean[] reportedUp = new boolean[LinkParameters.MAX_LINKS];

    KnetHost(int id, boolean self, MembershipLease lease) {
        this.id = id;
        this.self = self;
        this.lease = lease;
        this.reachable = self;
        this.reportedReachable = self;
    }

    public int id() {
        return id;
    }

    /** Returns the configured links in ascending order. */
    public List<Link> configuredLinks() {
        List<Link> configured = new ArrayList<>();
        for (Link link : links) {
            if (link != null) {
                configured.add(link);
            }
        }
        return configured;
    }

    @Nullable
    Link link(int number) {
        return number < LinkParameters.MAX_LINKS ? links[number] : null;
    }

    /** Returns the first link whose peer has this address. */
    @Nullable
    Link linkFrom(IpAddress address) {
        for (Link link : links) {
            if (link != null && link.peer.isSameAddress(address)) {
                return link;
            }
        }
        return null;
    }

    /** Returns a bit mask of the links that are up, indexed by link number. */
    public int linksUp() {
        int up = 0;
        for (Link link : links) {
            up |= link != null && link.isUp() ? 1 << link.id : 0;
        }
        return up;
    }

    boolean hasLinks() {
        for (Link link : links) {
            if (link != null) {
                return true;
            }
        }
        return false;
    }

    HostStatus status() {
        List<LinkStatus> statuses = new ArrayList<>();
        for (Link link : configuredLinks()) {
            statuses.add(link.status());
        }
        return new HostStatus(id, reachable, statuses);
    }
}
