package org.quorate.ha.lease;

import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A guard's answer to a {@link GuardRequest}. Times are milliseconds on the guard's clock, and nodes are node ids.
 *
 * @param isAccepted whether the request was carried out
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
        SortedMap<Integer, Long> expiredAt) {
    /** What the guard does with the services. */
    public enum Phase {
        /** The guard answers for no service. */
        IDLE,
        RUNNING,
        /** The lease is running out, and the node is reset unless the containment is verified in time. */
        CONTAINING,
        /** The services are frozen or killed, and stay so until the LRM has looked at the master's status again. */
        CONTAINED
    }

    /** Returns whether the services are frozen or killed, or are about to be. */
    public boolean isContained() {
        return phase == Phase.CONTAINING || phase == Phase.CONTAINED;
    }
}
