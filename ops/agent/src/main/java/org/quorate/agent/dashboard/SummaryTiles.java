package org.quorate.agent.dashboard;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.history.ClusterTimeline;
import org.quorate.diagnosis.preflight.Preflight;

/**
 * The tiles at the top of the dashboard. The component names are the ids of the page's elements.
 *
 * @param services {@code null} in a cluster without HA services
 */
record SummaryTiles(
        @Nullable TileContent services,
        TileContent quorate,
        TileContent members,
        TileContent links,
        TileContent changed,
        TileContent next) {
    /** The age after which the last event is no longer highlighted as a problem. */
    private static final Duration NEWS = Duration.ofMinutes(15);

    static SummaryTiles of(
            ClusterFacts facts,
            Verdict verdict,
            List<NodeStatusCard> nodes,
            List<LinkMatrix> links,
            List<ClusterTimeline.Entry> story,
            Optional<Preflight> preflight) {
        TileContent members = MembersTile.answer(facts, nodes).within(verdict);
        return new SummaryTiles(
                ServicesTile.answer(facts)
                        .map(tile -> tile.within(verdict).linkedTo(""))
                        .orElse(null),
                QuorumTile.answer(facts).within(verdict),
                members,
                LinksTile.answer(facts, links, verdict, members.finding()).within(verdict),
                changed(story, facts, verdict),
                NextRiskTile.answer(facts, links, verdict, preflight).within(verdict));
    }

    SummaryTiles withHealthOnly() {
        TileContent hidden = new TileContent(StatusLevel.UNKNOWN, "Needs a login", "");
        return new SummaryTiles(services, quorate, members, links, hidden, hidden);
    }

    /** This tile always links to the timeline, because an event is not a finding. */
    private static TileContent changed(List<ClusterTimeline.Entry> story, ClusterFacts facts, Verdict verdict) {
        if (facts.nodes().stream().allMatch(node -> node.facts().unknown().containsKey(NodeFacts.HISTORY))) {
            return new TileContent(StatusLevel.UNKNOWN, "Unknown", "The event logs could not be read.");
        }
        if (story.isEmpty()) {
            return new TileContent(StatusLevel.UNKNOWN, "Unknown", "No node has reported any events.");
        }
        return story.reversed().stream()
                .filter(ClusterTimeline.Entry::isSignificant)
                .max(Comparator.comparingLong(ClusterTimeline.Entry::lastAtMs))
                .map(last -> new TileContent(
                        facts.nowMs() - last.lastAtMs() < NEWS.toMillis()
                                        && verdict.level().isProblem()
                                ? verdict.limit(StatusLevel.of(last.severity()))
                                : StatusLevel.NOTE,
                        last.text(),
                        "",
                        last.lastAtMs(),
                        ""))
                .orElse(
                        MissingFacts.nodesWithout(facts, NodeFacts.HISTORY).isEmpty()
                                ? new TileContent(StatusLevel.NOTE, "Nothing", "The timeline has only routine events.")
                                : new TileContent(
                                        StatusLevel.UNKNOWN, "Nothing known", "Some event logs could not be read."));
    }
}
