package org.quorate.ha.status;

import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What a master with the safe policy adds to manager_status, as the member {@code quorate}. Proxmox's master drops it.
 *
 * @param relaxation why there is no takeover by watchdog, or {@code NONE} if there is
 * @param waiting the nodes in the state {@code fence}, with what each waits for
 * @param unprobed the nodes that have not yet said whether they run a new unit, or in a rebuild, which services they run
 * @param isReplaceable whether the master changes nothing but this file, so that a successor need not wait for its watchdog
 */
public record FencingReport(
        QuorumRelaxation relaxation,
        SortedMap<String, FenceWait> waiting,
        SortedSet<String> unprobed,
        boolean isReplaceable) {
    /** Creates the report of a master that has a watchdog. */
    public FencingReport(
            QuorumRelaxation relaxation, SortedMap<String, FenceWait> waiting, SortedSet<String> unprobed) {
        this(relaxation, waiting, unprobed, false);
    }
}
