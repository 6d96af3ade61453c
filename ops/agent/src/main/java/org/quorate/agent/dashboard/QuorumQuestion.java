package org.quorate.agent.dashboard;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Ring;

/** Computes the tile that shows whether the cluster is quorate. */
final class QuorumQuestion {
    private QuorumQuestion() {}

    static Verdict answer(ClusterFacts facts) {
        Ring ring = facts.mainRing().orElse(null);
        List<String> untold = facts.answers().stream()
                .filter(each -> !facts.isIn(each.id())
                        && (each.facts() == null || each.facts().unknown().containsKey(NodeFacts.RING)))
                .map(Answer::name)
                .toList();
        if (ring == null) {
            if (facts.answers().isEmpty()) {
                return new Verdict(
                        Level.UNKNOWN, "Unknown", "corosync does not answer, and this node has no node list.");
            }
            return untold.isEmpty()
                    ? new Verdict(Level.FAILURE, "No", "corosync is not running on any node.")
                    : new Verdict(Level.UNKNOWN, "Unknown", "No data from corosync on " + Verdict.some(untold) + '.');
        }
        if (!ring.quorate()) {
            return new Verdict(
                    Level.FAILURE,
                    untold.isEmpty() ? "No" : "No, not here",
                    votes(ring) + (untold.isEmpty() ? "" : " No data from " + Verdict.some(untold) + '.'));
        }
        List<String> rivals = facts.nodes().stream()
                .filter(node -> isRival(node.facts().ring(), ring))
                .map(node -> node.name())
                .toList();
        if (!rivals.isEmpty()) {
            return new Verdict(
                    Level.FAILURE,
                    "Split brain",
                    "Quorum is also claimed by " + Verdict.some(rivals) + ". Both partitions can write.");
        }
        return facts.own().facts().isQuorate()
                ? new Verdict(Level.OK, "Yes", votes(ring))
                : new Verdict(Level.WARNING, "Yes, but not on " + facts.own().name(), "The others have " + votes(ring));
    }

    private static boolean isRival(@Nullable Ring other, Ring main) {
        return other != null && other.quorate() && Collections.disjoint(other.members(), main.members());
    }

    private static String votes(Ring ring) {
        Ring.Votes votes = ring.votes();
        return votes == null
                ? "No votes are counted: corosync.conf names no quorum provider."
                : votes.total() + " of " + votes.expected() + " votes; quorum needs " + votes.quorum() + '.';
    }
}
