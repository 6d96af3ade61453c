package org.quorate.agent.dashboard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaUse;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.Readiness;

/** Computes the tile that shows what may fail next. */
final class NextRiskTile {
    private static final String HA_SECTION = "ha-section";

    private NextRiskTile() {}

    static TileContent answer(
            ClusterFacts facts, List<LinkMatrix> links, Verdict verdict, Optional<Preflight> preflight) {
        RingFacts ring = facts.mainRing().orElse(null);
        RingFacts.Votes votes = ring == null ? null : ring.votes();
        if (ring == null || votes == null) {
            return new TileContent(StatusLevel.UNKNOWN, "Unknown", "No node reports its votes.");
        }
        long spare = votes.total() - votes.quorum();
        if (!ring.quorate()) {
            return new TileContent(
                    StatusLevel.FAILURE,
                    MissingFacts.nodesWithout(facts, NodeFacts.RING).isEmpty()
                            ? "Quorum is already lost"
                            : "Quorum is already lost here",
                    spare < 0
                            ? "Regaining it needs " + TextFormatting.count(-spare, "more vote") + '.'
                            : votes.flags().contains("wait_for_all")
                                    ? "There are enough votes, but the cluster waits until it has seen all nodes (wait_for_all)."
                                    : "There are enough votes, but votequorum has not granted quorum.");
        }
        if (facts.answers().size() == 1) {
            return new TileContent(StatusLevel.NOTE, "This node", "No other node can take over.");
        }
        if (!votes.ofMembers().keySet().containsAll(ring.members())) {
            return new TileContent(StatusLevel.UNKNOWN, "Unknown", "The votes of some members are unknown.");
        }
        List<String> vital = ring.members().stream()
                .filter(id -> votes.ofMembers().getOrDefault(id, 0L) > spare
                        || ring.members().size() == 1)
                .map(id -> facts.answer(id).map(each -> each.name()).orElse("node " + id))
                .toList();
        if (!vital.isEmpty()) {
            return fragile(vital, ring, votes)
                    .linkedTo(verdict.findings().stream()
                            .filter(each -> each.stage() == DoctorCheckStage.RISK
                                    && each.code().startsWith("QR-QUORUM-"))
                            .map(ShownFinding::id)
                            .findFirst()
                            .orElse(""));
        }
        String margin = "Quorum survives the loss of any "
                + TextFormatting.count(tolerableFailures(votes, spare), "node") + '.';
        Readiness failover = preflight
                .map(Preflight::readiness)
                .orElse(HaUse.of(facts) == HaUse.UNUSED ? Readiness.READY : Readiness.UNKNOWN);
        String forecast = preflight
                .map(Preflight::summary)
                .map(TextFormatting::printable)
                .orElse("No node could read the HA state.");
        if (failover == Readiness.AT_RISK) {
            return new TileContent(StatusLevel.WARNING, "A failover may fail", forecast);
        }
        List<String> hanging = onLastLink(facts, links);
        if (!hanging.isEmpty()) {
            return new TileContent(
                    StatusLevel.WARNING,
                    "The last link between " + hanging.getFirst(),
                    (hanging.size() == 1 ? "" : hanging.size() + " pairs of nodes have one link left. ") + margin);
        }
        ShownFinding threat = verdict.problems().stream()
                .filter(each -> each.level() == StatusLevel.WARNING && each.stage() != DoctorCheckStage.TRANSITION)
                .min(Comparator.comparing(each -> each.stage() != DoctorCheckStage.RISK))
                .orElse(null);
        if (threat != null) {
            return new TileContent(StatusLevel.WARNING, threat.headline(), margin).linkedTo(threat.id());
        }
        if (failover == Readiness.UNKNOWN) {
            return new TileContent(StatusLevel.UNKNOWN, "Failover is not verified", forecast).linkedTo(HA_SECTION);
        }
        if (verdict.level() == StatusLevel.OK) {
            return new TileContent(
                    StatusLevel.OK, "No known risk", margin + (links.size() == 1 ? " There is only one link." : ""));
        }
        return verdict.level() == StatusLevel.UNKNOWN
                ? new TileContent(StatusLevel.UNKNOWN, "Not everything could be checked", margin)
                : new TileContent(StatusLevel.NOTE, "Nothing beyond the findings", margin);
    }

    private static TileContent fragile(List<String> vital, RingFacts ring, RingFacts.Votes votes) {
        String who = vital.size() == ring.members().size() && vital.size() > 1
                ? "Losing one more node"
                : "Losing " + (vital.size() > 1 ? "one of " : "") + TileContent.some(vital);
        if (votes.flags().contains("auto_tie_breaker") && 2 * (votes.total() - 1) == votes.expected()) {
            return new TileContent(
                    StatusLevel.WARNING,
                    who + " may mean no quorum",
                    "Half of the votes are enough only if they include the tie-breaker node.");
        }
        return new TileContent(
                StatusLevel.WARNING,
                who + " means no quorum",
                "Then the cluster's files are read-only, and no guest can start.");
    }

    /** Returns how many nodes can fail without losing quorum, assuming that those with the most votes fail first. */
    private static int tolerableFailures(RingFacts.Votes votes, long spare) {
        List<Long> heaviestFirst = votes.ofMembers().values().stream()
                .sorted(Comparator.reverseOrder())
                .toList();
        int lost = 0;
        long left = spare;
        while (lost < heaviestFirst.size() - 1 && heaviestFirst.get(lost) <= left) {
            left -= heaviestFirst.get(lost++);
        }
        return lost;
    }

    /** Returns the pairs of nodes that have several links, of which only one still works. */
    private static List<String> onLastLink(ClusterFacts facts, List<LinkMatrix> links) {
        List<String> pairs = new ArrayList<>();
        for (int one = 0; one < facts.answers().size(); one++) {
            for (int other = one + 1; other < facts.answers().size(); other++) {
                int down = 0;
                for (LinkMatrix link : links) {
                    down += link.between(one, other) == LinkMatrix.State.DOWN ? 1 : 0;
                }
                if (down > 0 && down == links.size() - 1) {
                    pairs.add(facts.answers().get(one).name() + " and "
                            + facts.answers().get(other).name());
                }
            }
        }
        return pairs;
    }
}
