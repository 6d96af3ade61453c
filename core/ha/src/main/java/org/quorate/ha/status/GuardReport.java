package org.quorate.ha.status;

import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What an LRM with the safe policy adds to lrm_status, as the member {@code quorate}.
 *
 * @param hasWatchdog whether the node can open a watchdog; if not, it cannot run services
 * @param running in the state {@code RELEASED}, the node's services that may still run; otherwise empty
 * @param probes for the uid of each entry that is being probed, whether its unit runs here; the unit is blocked on this node
 */
public record GuardReport(
        GuardState state,
        boolean hasWatchdog,
        SortedSet<String> running,
        SortedMap<String, Boolean> probes,
        StrayReport strays) {
    /** Creates the report of a node on which no foreign service runs. */
    public GuardReport(
            GuardState state, boolean hasWatchdog, SortedSet<String> running, SortedMap<String, Boolean> probes) {
        this(state, hasWatchdog, running, probes, StrayReport.NONE);
    }
}
