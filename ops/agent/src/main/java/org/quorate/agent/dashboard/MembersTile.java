package org.quorate.agent.dashboard;

import java.util.List;
import org.quorate.diagnosis.fact.ClusterFacts;

/** Computes the tile that shows which nodes are members. */
final class MembersTile {
    private MembersTile() {}

    static TileContent answer(ClusterFacts facts, List<NodeStatusCard> nodes) {
        if (facts.mainRing().isEmpty() || nodes.isEmpty()) {
            boolean isSure = !nodes.isEmpty() && QuorumTile.answer(facts).level() == StatusLevel.FAILURE;
            return isSure
                    ? new TileContent(StatusLevel.FAILURE, "0 of " + nodes.size() + " nodes", "There is no membership.")
                    : new TileContent(
                            StatusLevel.UNKNOWN,
                            "Unknown",
                            nodes.isEmpty() ? "No node list is known." : "No node reports a membership.");
        }
        List<NodeStatusCard> out = nodes.stream().filter(node -> !node.in()).toList();
        if (!out.isEmpty()) {
            return new TileContent(
                    StatusLevel.FAILURE,
                    (nodes.size() - out.size()) + " of " + nodes.size() + " nodes",
                    out.size() == 1
                            ? out.getFirst().name() + " is missing: "
                                    + out.getFirst().problem() + '.'
                            : "Missing: " + names(out) + '.');
        }
        String all = nodes.size() == 1 ? "The only node" : "All " + nodes.size() + " nodes";
        List<NodeStatusCard> degraded = nodes.stream()
                .filter(node -> node.level() == StatusLevel.FAILURE)
                .toList();
        if (degraded.isEmpty()) {
            return new TileContent(StatusLevel.OK, all, names(nodes));
        }
        NodeStatusCard first = degraded.getFirst();
        return new TileContent(
                StatusLevel.WARNING,
                all + ", " + degraded.size() + " degraded",
                first.name() + ": " + first.problem() + '.'
                        + (degraded.size() == 1 ? "" : " Also " + names(degraded.subList(1, degraded.size())) + '.'));
    }

    private static String names(List<NodeStatusCard> nodes) {
        return TileContent.some(nodes.stream().map(NodeStatusCard::name).toList());
    }
}
