package org.quorate.agent.dashboard;

import java.util.List;
import org.quorate.diagnosis.fact.ClusterFacts;

/** Computes the tile that shows which nodes are members. */
final class MembersQuestion {
    private MembersQuestion() {}

    static Verdict answer(ClusterFacts facts, List<NodeCard> nodes) {
        if (facts.mainRing().isEmpty() || nodes.isEmpty()) {
            boolean isSure = !nodes.isEmpty() && QuorumQuestion.answer(facts).level() == Level.FAILURE;
            return isSure
                    ? new Verdict(Level.FAILURE, "0 of " + nodes.size() + " nodes", "There is no membership.")
                    : new Verdict(
                            Level.UNKNOWN,
                            "Unknown",
                            nodes.isEmpty() ? "No node list is known." : "No node reports a membership.");
        }
        List<NodeCard> out = nodes.stream().filter(node -> !node.in()).toList();
        if (!out.isEmpty()) {
            return new Verdict(
                    Level.FAILURE,
                    (nodes.size() - out.size()) + " of " + nodes.size() + " nodes",
                    out.size() == 1
                            ? out.getFirst().name() + " is missing: "
                                    + out.getFirst().problem() + '.'
                            : "Missing: " + names(out) + '.');
        }
        String all = nodes.size() == 1 ? "The only node" : "All " + nodes.size() + " nodes";
        List<NodeCard> degraded =
                nodes.stream().filter(node -> node.level() == Level.FAILURE).toList();
        if (degraded.isEmpty()) {
            return new Verdict(Level.OK, all, names(nodes));
        }
        NodeCard first = degraded.getFirst();
        return new Verdict(
                Level.WARNING,
                all + ", " + degraded.size() + " degraded",
                first.name() + ": " + first.problem() + '.'
                        + (degraded.size() == 1 ? "" : " Also " + names(degraded.subList(1, degraded.size())) + '.'));
    }

    private static String names(List<NodeCard> nodes) {
        return Verdict.some(nodes.stream().map(NodeCard::name).toList());
    }
}
