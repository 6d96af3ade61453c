package org.quorate.agent.dashboard;

import java.time.Duration;
import java.util.List;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.history.ClusterTimeline;

/** The five tiles at the top of the dashboard. The component names are the ids of the page's elements. */
record SummaryTiles(
        TileContent quorate, TileContent members, TileContent links, TileContent changed, TileContent next) {
    /** The age after which the last event is no longer highlighted as a problem. */
    private static final Duration NEWS = Duration.ofMinutes(15);

    static SummaryTiles of(ClusterFacts facts, DoctorReport report, List<ClusterTimeline.Entry> story) {
        List<LinkMatrix> links = LinkMatrix.all(facts);
        return new SummaryTiles(
                QuorumTile.answer(facts),
                MembersTile.answer(facts, NodeStatusCard.all(facts, report)),
                LinksTile.answer(facts, links, report),
                changed(story, facts.nowMs()),
                NextRiskTile.answer(facts, links, report));
    }

    private static TileContent changed(List<ClusterTimeline.Entry> story, long nowMs) {
        if (story.isEmpty()) {
            return new TileContent(StatusLevel.UNKNOWN, "Unknown", "No node has recorded any events.");
        }
        ClusterTimeline.Entry last = story.getLast();
        return new TileContent(
                nowMs - last.atMs() < NEWS.toMillis() ? StatusLevel.of(last.severity()) : StatusLevel.NOTE,
                last.text(),
                "",
                last.atMs());
    }
}
