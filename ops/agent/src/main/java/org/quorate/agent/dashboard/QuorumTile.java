package org.quorate.agent.dashboard;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RingFacts;

/** Computes the tile that shows whether the cluster is quorate. */
final class QuorumTile {
    private QuorumTile() {}

    static TileContent answer(ClusterFacts facts) {
        RingFacts ring = facts.mainRing().orElse(null);
        List<String> untold = facts.answers().stream()
                .filter(each -> !facts.isIn(each.id())
                        && (each.facts() == null || each.facts().unknown().containsKey(NodeFacts.RING)))
                .map(NodeQueryResult::name)
                .toList();
        if (ring == null) {
            if (facts.answers().isEmpty()) {
                return new TileContent(
                        StatusLevel.UNKNOWN, "Unknown", "corosync does not answer, and this node has no node list.");
            }
            return untold.isEmpty()
                    ? new TileContent(StatusLevel.FAILURE, "No", "corosync is not running on any node.")
                    : new TileContent(
                            StatusLevel.UNKNOWN,
                            "Unknown",
                            "No data from corosync on " + TileContent.some(untold) + '.');
        }
        if (!ring.quorate()) {
            return new TileContent(
                    StatusLevel.FAILURE,
                    untold.isEmpty() ? "No" : "No, not here",
                    votes(ring) + (untold.isEmpty() ? "" : " No data from " + TileContent.some(untold) + '.'));
        }
        List<String> rivals = facts.nodes().stream()
                .filter(node -> isRival(node.facts().ring(), ring))
                .map(node -> node.name())
                .toList();
        if (!rivals.isEmpty()) {
            return new TileContent(
                    StatusLevel.FAILURE,
                    "Split brain",
                    "Quorum is also claimed by " + TileContent.some(rivals) + ". Both partitions can write.");
        }
        // If this node's corosync has not answered, the membership of the others decides.
        boolean isQuorateHere = facts.own().facts().isQuorate()
                || (facts.own().facts().unknown().containsKey(NodeFacts.RING)
                        && facts.isIn(facts.own().id()));
        return isQuorateHere
                ? new TileContent(StatusLevel.OK, "Yes", votes(ring))
                : new TileContent(
                        StatusLevel.WARNING, "Yes, but not on " + facts.own().name(), "The others have " + votes(ring));
    }

    private static boolean isRival(@Nullable RingFacts other, RingFacts main) {
        return other != null && other.quorate() && Collections.disjoint(other.members(), main.members());
    }

    private static String votes(RingFacts ring) {
        RingFacts.Votes votes = ring.votes();
        if (votes == null && !ring.settings().text("quorum.provider").isEmpty()) {
            return "The votes are unknown.";
        }
        return votes == null
                ? "No votes are counted: corosync.conf names no quorum provider."
                : votes.total() + " of " + votes.expected() + " votes; quorum needs " + votes.quorum() + '.';
    }
}
