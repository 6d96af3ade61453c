package org.quorate.ha.lease;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.base.BrokenInvariantException;

/** Works out until when this node has a lease. */
final class LeaseHolder {
    private final Map<Integer, Long> grantedUntil = new HashMap<>();

    /** The reply that brought each grant. */
    private final Map<Integer, Heartbeat.Reply> grantedBy = new HashMap<>();

    /** The grants for requests up to this time may be longer than what their grantors still remember. */
    private long shortenedAt = Long.MIN_VALUE;

    private long askedUntil;
    private long inheritedUntil;
    private long extendedUntil;

    /** Takes over the lease of the previous process. */
    void inherit(long until, long asked) {
        inheritedUntil = until;
        askedUntil = asked;
    }

    /**
     * A grantor replaces its grant by the newest request. If that asked for less than an earlier one, whose grant this node still relies
     * on, the lease would end for the grantor first.
     */
    void ask(long until) {
        askedUntil = Math.max(askedUntil, until);
    }

    /** Returns the end of the longest lease that was asked for and not given back. */
    long askedUntil() {
        return askedUntil;
    }

    /**
     * Gives back what the guards have granted beyond this time. This node stops relying on it first, because the next request lets the
     * grantors forget it, and a master may then take over.
     */
    void shorten(long until, long now) {
        if (askedUntil > until) {
            askedUntil = until;
            shortenedAt = now;
            inheritedUntil = Math.min(inheritedUntil, until);
            grantedUntil.replaceAll((_, granted) -> Math.min(granted, until));
        }
    }

    /** Ends the lease at this time at the latest, also if it rests on the file system. */
    void end(long until, long now) {
        shorten(until, now);
        inheritedUntil = Math.min(inheritedUntil, until);
        extendedUntil = Math.min(extendedUntil, until);
    }

    void accept(Heartbeat.Reply reply, int self, long now) {
        long granted = grantedUntil.getOrDefault(reply.from(), 0L);
        if (granted > now && reply.expired().containsKey(self) && isAfterGrant(reply)) {
            // A lease ends first for its holder, yet the grantor reports an expiry that is later than the grant. So
            // this node's clock has stalled, as in a paused virtual machine, and the master may have taken over
            // already.
            end(0, now);
        } else if (reply.granted() > granted && reply.request().millis() > shortenedAt) {
            // A delayed reply to a request from before a shortening is ignored. It would bring back a grant that its
            // grantor has since forgotten.
            grantedUntil.put(reply.from(), reply.granted());
            grantedBy.put(reply.from(), reply);
        }
    }

    /** A delayed reply from before the grant reports an expiry too. If it counted, reordered packets would contain the services. */
    private boolean isAfterGrant(Heartbeat.Reply reply) {
        Heartbeat.Reply grant = requireNonNull(grantedBy.get(reply.from()));
        return reply.sent().process() == grant.sent().process()
                ? reply.sent().millis() > grant.sent().millis()
                : reply.request().millis() > grant.request().millis();
    }

    /** Notes a lease that the LRM has got through the file system. */
    void extend(long until) {
        extendedUntil = Math.max(extendedUntil, until);
    }

    long extendedUntil() {
        return extendedUntil;
    }

    /**
     * Drops what was computed from other votes, because a majority of the new votes need not include a node that knows of it. The grants
     * themselves hold under any roster.
     */
    void forgetRoster() {
        inheritedUntil = 0;
        extendedUntil = 0;
    }

    /** Returns the end of the lease. By then, the node must have contained its services or have been reset. */
    long until(Roster roster, int self) {
        return Math.max(extendedUntil, grantedUntil(roster, self));
    }

    /**
     * Returns until when a blocking set has granted the lease. With fewer grantors, the other nodes would be a majority that sees no lease,
     * and their master would recover services that still run here.
     */
    long grantedUntil(Roster roster, int self) {
        // This runs for each heartbeat. The grants for one request end together, so the map has few entries.
        SortedMap<Long, Long> votesByEnd = new TreeMap<>(Comparator.reverseOrder());
        long votes = 0;
        for (Roster.Member member : roster.members()) {
            Long end = grantedUntil.get(member.id());
            if (member.id() == self) {
                votes += member.votes();
            } else if (end != null) {
                votesByEnd.merge(end, member.votes(), Long::sum);
            }
        }
        // No majority can form without this node, as with two_node, so no master can prove that its lease has expired.
        if (roster.areBlocking(votes)) {
            return Long.MAX_VALUE;
        }
        for (Map.Entry<Long, Long> grants : votesByEnd.entrySet()) {
            votes += grants.getValue();
            if (roster.areBlocking(votes)) {
                return Math.max(inheritedUntil, grants.getKey());
            }
        }
        return inheritedUntil;
    }

    void checkInvariants(Roster roster, int self) {
        long until = until(roster, self);
        Set<Integer> grantors = new HashSet<>(grantedUntil.keySet());
        grantors.removeIf(node -> requireNonNull(grantedUntil.get(node)) < until);
        grantors.add(self);
        BrokenInvariantException.require(
                roster.isBlocking(grantors) || until <= Math.max(inheritedUntil, extendedUntil),
                "a lease never outlasts the grants of a blocking set, unless it is inherited or extended",
                grantedUntil);
    }
}
