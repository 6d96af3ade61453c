package org.quorate.clusterfs.replication;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.commit.StoredRing;
import org.quorate.clusterfs.message.DcdbExtensionMessage;

/**
 * Tracks which voters the members' disks show, while some node votes without running pmxcfs. A member whose disk shows
 * that the others could keep quorum waits for them after a power failure, so their fsync does not need a majority.
 */
final class StoredRingReports {
    private final ReplicationStateMachine machine;
    private final WriteQuorum quorum;
    private final CancellableSync sync;

    /** For each member's node, the voters that it has reported in this term and that have stayed in the ring. */
    private final Map<Integer, Set<Integer>> stored = new HashMap<>();

    private Set<Integer> ring = Set.of();
    private boolean isReportDue;

    StoredRingReports(ReplicationStateMachine machine, WriteQuorum quorum, BackgroundSync disk) {
        this.machine = machine;
        this.quorum = quorum;
        this.sync = new CancellableSync(disk);
    }

    /** Returns the reports and forgets them, because a new term is promised. */
    Map<Integer, Set<Integer>> take() {
        Map<Integer, Set<Integer>> reports = Map.copyOf(stored);
        stored.clear();
        return reports;
    }

    /** Drops the report that this member is preparing, and has the next tick begin another. */
    void renew() {
        sync.cancel();
        isReportDue = true;
    }

    void quorumChanged() {
        Set<Integer> next = quorum.layout().ring();
        if (!next.equals(ring)) {
            ring = next;
            // If C leaves the ring, B rewrites its record without C's vote, so B's old report no longer holds when C
            // returns.
            stored.values().forEach(voters -> voters.retainAll(next));
            renew();
        }
    }

    /** Syncs the disk and reports it, if that is due. This member must have been quorate since the term began. */
    void tick() {
        if (isReportDue && quorum.isQuorate() && !machine.members().nodeIds().containsAll(ring)) {
            isReportDue = false;
            sync.start(isSynced -> {
                if (isSynced) {
                    machine.sendExtension(DcdbExtensionMessage.RING_STORED, new StoredRing(ring).encode());
                }
            });
        }
    }

    void received(int nodeId, StoredRing report) {
        Set<Integer> voters = new HashSet<>(report.nodes());
        voters.retainAll(ring);
        stored.put(nodeId, voters);
    }
}
