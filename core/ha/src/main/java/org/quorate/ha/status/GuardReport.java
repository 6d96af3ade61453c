package org.quorate.ha.status;

import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * What an LRM with the safe policy adds to lrm_status, as the member {@code quorate}.
 *
 * @param hasWatchdog whether the node can open a watchdog; if not, it can run services only under a lease
 * @param running in the state {@code RELEASED}, the node's services that may still run; otherwise empty
 * @param probes for the uid of each entry that is being probed, whether its unit runs here; the unit is blocked on this node
 * @param boot the id of the node's present boot, or empty
 * @param lease null unless the node has a guard that takes part in leases
 * @param observation null in an old file
 */
public record GuardReport(
        GuardState state,
        boolean hasWatchdog,
        SortedSet<String> running,
        SortedMap<String, Boolean> probes,
        StrayReport strays,
        String boot,
        @Nullable LeaseReport lease,
        @Nullable NodeObservation observation) {
    /** Creates a report without an observation. */
    public GuardReport(
            GuardState state,
            boolean hasWatchdog,
            SortedSet<String> running,
            SortedMap<String, Boolean> probes,
            StrayReport strays,
            String boot,
            @Nullable LeaseReport lease) {
        this(state, hasWatchdog, running, probes, strays, boot, lease, null);
    }

    /** Creates the report of a node without leases. */
    public GuardReport(
            GuardState state,
            boolean hasWatchdog,
            SortedSet<String> running,
            SortedMap<String, Boolean> probes,
            StrayReport strays) {
        this(state, hasWatchdog, running, probes, strays, "", null);
    }

    /** Creates the report of a node on which no foreign service runs. */
    public GuardReport(
            GuardState state, boolean hasWatchdog, SortedSet<String> running, SortedMap<String, Boolean> probes) {
        this(state, hasWatchdog, running, probes, StrayReport.NONE);
    }

    /** Returns whether the node can run services, under a watchdog or under a lease. */
    public boolean canRunServices() {
        return hasWatchdog || (lease != null && lease.obstacle() == LeaseObstacle.NONE);
    }
}
