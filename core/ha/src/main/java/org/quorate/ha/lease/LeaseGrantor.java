package org.quorate.ha.lease;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.base.BrokenInvariantException;

/** Remembers the leases that this guard has granted to the other nodes. It needs no disk, because no lease is longer than a limit. */
final class LeaseGrantor {
    private static final class Grant {
        long until;

        /** Whether {@code until} stands for what an earlier process may have granted. */
        boolean isAssumed = true;

        long renewedAt = Long.MIN_VALUE;

        /** The newest request that was granted, and when that was. */
        Heartbeat.Stamp request = Heartbeat.Stamp.NONE;

        long grantedAt = Long.MIN_VALUE;

        Grant(long until) {
            this.until = until;
        }
    }

    private final long process;
    private final long startedAt;
    private final Map<Integer, Grant> grants = new HashMap<>();
    private long quietUntil;

    LeaseGrantor(long process, long now) {
        this.process = process;
        startedAt = now;
    }

    /**
     * This guard grants a lease, and its node reboots. If the new process reported that lease as expired, a master could take over while
     * the holder still relies on it. So the longest lease is assumed until the holder asks again.
     */
    private Grant of(int node) {
        return grants.computeIfAbsent(node, _ -> new Grant(startedAt + LeaseTimes.withDrift(LeaseTimes.MAX_LEASE)));
    }

    /** Replaces the assumption by what the previous process has granted. */
    void inherit(Map<Integer, Long> ends) {
        ends.forEach((node, end) -> grants.put(node, new Grant(end)));
    }

    /** Grants the request if it is fresh, and returns whether it did. */
    boolean grant(Heartbeat.Request request, long now) {
        long length = request.until() - request.sent().millis();
        boolean isFresh =
                request.heard().process() == process && now - request.heard().millis() <= LeaseTimes.FRESHNESS;
        // A replayed request would replace the assumption by a shorter grant. A node that can send but not receive
        // would keep its grants alive and block its own failover. A longer lease would outlast what the next process
        // assumes.
        if (!isFresh || length > LeaseTimes.MAX_LEASE) {
            return false;
        }
        Grant grant = of(request.from());
        // A request covers all earlier ones of its node, and so replaces them and the assumption. One that was
        // overtaken must not, because it may ask for less than its sender now relies on. The clocks of two processes
        // cannot be compared, so another process counts as the later one only if it has heard from this guard since the
        // last grant.
        boolean isNewest = request.sent().process() == grant.request.process()
                ? request.sent().millis() > grant.request.millis()
                : request.heard().millis() > grant.grantedAt;
        if (isNewest) {
            grant.isAssumed = false;
            grant.request = request.sent();
            grant.until = Math.min(grant.until, now);
            grant.grantedAt = now;
        } else if (request.sent().process() != grant.request.process()) {
            // It is not known which of the two processes is the later one. If this request were granted, a request of
            // the other process, which does not cover it, could replace the grant.
            return false;
        }
        if (length > 0) {
            // The holder counts from when it sent the request, and its clock may be slower than this one.
            grant.until = Math.max(grant.until, now + LeaseTimes.withDrift(length));
        }
        if (request.isRenewal()) {
            grant.renewedAt = now;
        }
        BrokenInvariantException.require(
                length <= 0 || endOf(grant) > now + length, "a lease ends first for its holder", request);
        return true;
    }

    /** Reports no expiry before this time. */
    void postponeExpiries(long until) {
        quietUntil = Math.max(quietUntil, until);
    }

    /**
     * Returns for how long each of the other nodes has been without a lease from this guard. That includes former members, as far as they
     * fit into a reply, because a node that was removed while it ran services has had a lease too.
     */
    SortedMap<Integer, Long> expired(Roster roster, int self, long now) {
        SortedMap<Integer, Long> expired = new TreeMap<>();
        SortedMap<Integer, Long> ends = ends(roster, self);
        ends.forEach((node, end) -> {
            if (now > end && (ends.size() < Roster.MAX_MEMBERS || roster.has(node))) {
                expired.put(node, now - end);
            }
        });
        return expired;
    }

    /** Returns from when on each of the other nodes, also a former member, counts as being without a lease from this guard. */
    SortedMap<Integer, Long> ends(Roster roster, int self) {
        SortedMap<Integer, Long> ends = new TreeMap<>();
        grants.forEach((node, grant) -> ends.put(node, endOf(grant)));
        for (Roster.Member member : roster.members()) {
            if (member.id() != self) {
                ends.computeIfAbsent(member.id(), node -> endOf(of(node)));
            }
        }
        return ends;
    }

    private long endOf(Grant grant) {
        return Math.max(quietUntil, grant.until);
    }

    /** Returns the nodes that have asked this process for a lease that still lasts. */
    SortedSet<Integer> holders(long now) {
        SortedSet<Integer> nodes = new TreeSet<>(grants.keySet());
        nodes.removeIf(node -> of(node).isAssumed || of(node).until <= now);
        return nodes;
    }

    /** Returns the nodes that have renewed their lease at or after this time. */
    SortedSet<Integer> renewedSince(long time) {
        SortedSet<Integer> nodes = new TreeSet<>(grants.keySet());
        nodes.removeIf(node -> of(node).renewedAt < time);
        return nodes;
    }
}
