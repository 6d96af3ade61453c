package org.quorate.agent.dashboard;

import java.util.List;
import org.quorate.diagnosis.fact.ClusterFacts;

/** Who is in? */
final class MembersQuestion {
    private MembersQuestion() {}

    static Verdict answer(ClusterFacts facts, List<NodeCard> nodes) {
        if (facts.mainRing().isEmpty() || nodes.isEmpty()) {
            boolean isSure = !nodes.isEmpty() && QuorumQuestion.answer(facts).level() == Level.FAILURE;
            return isSure
                    ? new Verdict(Level.FAILURE, "0 of " + nodes.size() + " nodes", "There is no ring.")
                    : new Verdict(
                            Level.UNKNOWN,
                            "Unknown",
                            nodes.isEmpty() ? "No node list is known." : "No engine tells of a ring.");
        }
        List<NodeCard> out = nodes.stream().filter(node -> !node.in()).toList();
        if (!out.isEmpty()) {
            return new Verdict(
                    Level.FAILURE,
                    (nodes.size() - out.size()) + " of " + nodes.size() + " nodes",
                    out.size() == 1
                            ? out.getFirst().name() + " is out: "
                                    + out.getFirst().problem() + '.'
                            : "Out: " + names(out) + '.');
        }
        String all = nodes.size() == 1 ? "The only node" : "All " + nodes.size() + " nodes";
        List<NodeCard> ailing =
                nodes.stream().filter(node -> node.level() == Level.FAILURE).toList();
        if (ailing.isEmpty()) {
            return new Verdict(Level.OK, all, names(nodes));
        }
        NodeCard first = ailing.getFirst();
        return new Verdict(
                Level.WARNING,
                all + ", " + ailing.size() + " ailing",
                first.name() + ": " + first.problem() + '.'
                        + (ailing.size() == 1 ? "" : " Also " + names(ailing.subList(1, ailing.size())) + '.'));
    }

    private static String names(List<NodeCard> nodes) {
        return Verdict.some(nodes.stream().map(NodeCard::name).toList());
    }
}
