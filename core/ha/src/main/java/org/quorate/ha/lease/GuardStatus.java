package org.quorate.ha.lease;

import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.quorate.ha.StatusVersion;

/**
 * A guard's answer to a {@link GuardRequest}. Times are milliseconds on the guard's clock, and nodes are node ids.
 *
 * @param isAccepted whether the request was carried out
 * @param hasWatchdog whether the guard has a device that would reset the node in time
 * @param votes {@link Roster#votes} of the guard's configuration, or empty if it has none
 * @param hasLease whether the lease lasts long enough to run services
 * @param leaseMillis the length of the lease that the guard asks for
 * @param grantedUntil the end of the lease that the other guards have granted
 * @param extendedUntil the end of the lease that the LRM has reported
 * @param heard the peers that answer
 * @param renewing the peers that keep renewing their lease
 * @param expiredAt for each node, the latest time at which it is proven to have had no lease from the guards
 */
public record GuardStatus(
        boolean isAccepted,
        long now,
        Phase phase,
        boolean hasWatchdog,
        String votes,
        boolean hasLease,
        long leaseMillis,
        long grantedUntil,
        long extendedUntil,
        SortedSet<Integer> heard,
        SortedSet<Integer> renewing,
        SortedMap<Integer, Long> expiredAt,
        Peers peers) {
    /**
     * What the guard knows about the other nodes.
     *
     * @param newest the newest version of manager_status that the guard has heard of
     * @param informing the peers whose knowledge is part of that
     * @param remembering the nodes, this one included, that answer and have lost no version that matters by a start
     * @param holders the peers that have asked this guard for a lease that still lasts
     * @param grantEnds for each peer, the time from which it has had no lease from this guard
     * @param removedExpiredAt for each former member, the latest time at which it had no lease from any node of {@code votes}
     */
    public record Peers(
            StatusVersion newest,
            Set<Integer> informing,
            Set<Integer> remembering,
            Set<Integer> holders,
            SortedMap<Integer, Long> grantEnds,
            SortedMap<Integer, Long> removedExpiredAt) {}

    /** What the guard does with the services. */
    public enum Phase {
        /** The guard answers for no service. */
        IDLE,
        RUNNING,
        /** The lease is running out, and the node is reset unless the containment is verified in time. */
        CONTAINING,
        /** The services are paused or killed, and stay so until it is certain that nobody has taken them over. */
        CONTAINED
    }

    /** Returns whether the services are paused or killed, or are about to be. */
    public boolean isContained() {
        return phase == Phase.CONTAINING || phase == Phase.CONTAINED;
    }
}
