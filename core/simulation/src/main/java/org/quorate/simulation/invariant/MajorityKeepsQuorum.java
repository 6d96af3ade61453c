package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.quorate.engine.NodeEvent;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;

/**
 * Checks that a healthy majority keeps its quorum (docs/internals/failure-detection.md). If one node in a ring of all nodes can
 * no longer send, receive or both, and nothing else is wrong, no other node reports a loss of quorum, not even for a
 * moment.
 */
final class MajorityKeepsQuorum extends Invariant {
    /** When each process last reported quorum in a ring of all nodes, unless it has lost quorum since. */
    private final Map<NodeIncarnation, Long> wholeNanos = new HashMap<>();

    @Override
    void onEvent(NodeIncarnation process, NodeEvent event) {
        if (!(event instanceof NodeEvent.QuorumChanged changed)) {
            return;
        }
        SimulatedCluster cluster = process.node().cluster();
        if (changed.quorate()) {
            if (changed.members().size() == cluster.nodes().size()) {
                wholeNanos.put(process, cluster.nowNanos());
            }
            return;
        }
        Long since = wholeNanos.remove(process);
        SimulatedNode victim = since == null ? null : NetworkFaultQueries.onlyVictim(cluster, since);
        if (victim != null && !victim.equals(process.node()) && areOthersMajority(process, victim)) {
            violated(process + " loses quorum in " + changed.ringId() + " with " + changed.members()
                    + ", although only " + victim + " is cut off");
        }
    }

    private static boolean areOthersMajority(NodeIncarnation process, SimulatedNode victim) {
        int votes = process.node().cluster().nodes().stream()
                .filter(node -> !node.equals(victim))
                .mapToInt(SimulatedNode::configuredVotes)
                .sum();
        return 2 * votes
                > Objects.requireNonNull(
                                process.node().node().services().votequorum().getInfo(0))
                        .highestExpected();
    }

    @Override
    void onGone(NodeIncarnation process) {
        wholeNanos.remove(process);
    }
}
