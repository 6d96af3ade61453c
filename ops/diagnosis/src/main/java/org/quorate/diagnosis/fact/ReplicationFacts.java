package org.quorate.diagnosis.fact;

import java.util.List;

/**
 * What Quorate's pmxcfs says about its own replication.
 *
 * @param mode its synchronization mode, such as {@link #SYNCED}; empty in local mode, and before it has reached corosync
 * @param version the version of the tree, which grows with every change
 * @param checksum equal on all nodes that have the same version; empty for a tree above 2 MiB or 5000 entries
 * @param unchangedMs for how long neither the tree nor the members of the group have changed
 * @param stalledMs for how long writes have had to wait
 * @param reason what they wait for
 * @param awaited the nodes that the reason names
 * @param waitsForCorosync whether corosync holds the writes up, so that the awaited nodes are not at fault
 * @param refusedVersion the config_version of the corosync.conf that this node has refused or rolled back; otherwise 0
 * @param refusal the reason for that
 * @param newerFilesOn the absent nodes for which writes wait, because they may have newer files
 * @param unknownOperations the numbers of the IPC operations that local programs have asked for in vain since it started
 */
public record ReplicationFacts(
        String mode,
        long version,
        String checksum,
        long unchangedMs,
        long stalledMs,
        String reason,
        List<Long> awaited,
        boolean waitsForCorosync,
        long refusedVersion,
        String refusal,
        List<Long> newerFilesOn,
        List<Long> unknownOperations) {

    public static final String SYNCED = "SYNCED";

    /** Returns whether pmxcfs has left the group, and stays out until it is restarted. */
    public boolean hasGivenUp() {
        return mode.endsWith("ERROR");
    }
}
