package org.quorate.clusterfs.replication;

import java.util.List;

/**
 * Whether a member could carry out a write now, judged without making one.
 *
 * @param isMember whether it is in the group or is joining it
 * @param stalledSeconds for how long writes have had to wait without a break; 0 if they need not wait
 * @param reason what they wait for; empty if they need not wait
 * @param awaited the unsigned IDs of the nodes that the reason names
 * @param waitsForCorosync whether corosync holds the writes up, so that those nodes are not at fault
 * @param unchangedSeconds for how long neither the tree nor the members of the group have changed
 * @param newerFilesOn the unsigned IDs of the absent nodes for which writes wait, because they may have newer files
 */
public record ReplicationProgress(
        SyncMode mode,
        boolean isMember,
        long stalledSeconds,
        String reason,
        List<Integer> awaited,
        boolean waitsForCorosync,
        long unchangedSeconds,
        List<Integer> newerFilesOn) {
    /** Creates the progress of a member that has nothing else to report. */
    public ReplicationProgress(
            SyncMode mode,
            long stalledSeconds,
            String reason,
            List<Integer> awaited,
            boolean waitsForCorosync,
            long unchangedSeconds,
            List<Integer> newerFilesOn) {
        this(mode, true, stalledSeconds, reason, awaited, waitsForCorosync, unchangedSeconds, newerFilesOn);
    }
}
