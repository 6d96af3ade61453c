package org.quorate.simulation.device;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.VotequorumFlag;
import org.quorate.services.votequorum.VotequorumService;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.invariant.InvariantChecker;

/**
 * Checks the lease on the QDevice's vote (docs/internals/qdevice-handover.md): two partitions without a common node never hold
 * the vote at the same time, whether or not it makes them quorate. A node holds the vote from a poll that casts it
 * until the node withdraws it or installs another ring. A stopped node holds nothing. Configurations that do not
 * guarantee a single quorum are not checked.
 */
final class ExclusiveDeviceVote {
    private record Holder(SimulatedNode node, int incarnation, RingId ring, List<Integer> members) {
        boolean holds() {
            if (!node.isRunning() || node.isPaused() || node.isStopping() || node.incarnation() != incarnation) {
                return false;
            }
            VotequorumService votes = node.node().services().votequorum();
            return votes.device().lastSyncRingId().equals(ring)
                    && Objects.requireNonNull(votes.getInfo(0)).has(VotequorumFlag.QDEVICE_CAST_VOTE);
        }

        @Override
        public String toString() {
            return node + " in " + ring + " with " + members;
        }
    }

    private final Map<Integer, Holder> holders = new TreeMap<>();
    private @Nullable InvariantViolation first;

    /** Records that a node has accepted a poll that casts the vote for this ring. */
    void onCast(SimulatedNode node, RingId ring, List<Integer> members) {
        Holder mine = new Holder(node, node.incarnation(), ring, members);
        holders.put(node.nodeId(), mine);
        for (Holder other : holders.values()) {
            if (first == null
                    && Collections.disjoint(other.members, members)
                    && other.holds()
                    && InvariantChecker.guaranteesOneQuorum(node.cmap())) {
                first = new InvariantViolation(
                        "ExclusiveDeviceVote", mine + " casts the device's vote while " + other + " holds it");
            }
        }
    }

    /**
     * Throws the first violation, if there was one. Violations are deferred to this method so that no exception is
     * thrown into a node.
     */
    void check() {
        if (first != null) {
            throw first;
        }
    }
}
