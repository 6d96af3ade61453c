package org.quorate.agent.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.history.ClusterTimeline;

/**
 * Everything that the page shows for one collection of facts. The format is private to the page and this service, and
 * may change with them.
 *
 * @param node the node that collected the facts
 * @param nowMs the time by that node's clock, in ms since the epoch, like all times here
 * @param ha {@code null} in a cluster without HA services
 * @param story the timeline, newest first, like the log
 */
record DashboardViewModel(
        String cluster,
        String node,
        long nowMs,
        StatusLevel status,
        SummaryTiles answers,
        List<ExplainedFinding> findings,
        List<String> unknown,
        List<NodeStatusCard> nodes,
        @Nullable HaPanel ha,
        List<LinkMatrix> links,
        List<TimelineEntry> story,
        List<NodeTokenStatistics> token,
        @Nullable DashboardVoteSummary votes,
        List<PmxcfsReplicaStatus> files,
        List<Line> log) {
    private static final int MOST_MOMENTS = 200;
    private static final int MOST_NAMES = 4;
    private static final int MOST_LINES_OF_A_NODE = 40;

    /** A finding with the explanation of its code. */
    record ExplainedFinding(
            String code,
            StatusLevel level,
            String headline,
            List<String> evidence,
            String advice,
            String command,
            String explanation) {}

    /** An entry of the timeline. */
    record TimelineEntry(long atMs, StatusLevel level, List<Long> nodes, String text) {}

    /** A line of a node's corosync log. */
    record Line(long atMs, String node, String level, String text) {}

    static DashboardViewModel of(ClusterFacts facts) {
        DoctorReport report = Doctor.examine(facts, false);
        List<ClusterTimeline.Entry> story = ClusterTimeline.of(facts).stream()
                .map(entry -> brief(entry, facts))
                .toList();
        List<NodeStatusCard> nodes = NodeStatusCard.all(facts, report);
        return new DashboardViewModel(
                facts.own().facts().settings().text("totem.cluster_name"),
                facts.own().name(),
                facts.nowMs(),
                switch (report.status()) {
                    case WELL -> StatusLevel.OK;
                    case UNKNOWN -> StatusLevel.UNKNOWN;
                    case WARNING -> StatusLevel.WARNING;
                    case FAILURE -> StatusLevel.FAILURE;
                },
                SummaryTiles.of(facts, report, story),
                Stream.concat(report.findings().stream(), report.notes().stream())
                        .map(DashboardViewModel::explained)
                        .toList(),
                report.unknown(),
                nodes,
                HaOverview.of(facts).map(HaPanel::of).orElse(null),
                LinkMatrix.all(facts),
                story.reversed().stream()
                        .limit(MOST_MOMENTS)
                        .map(entry -> new TimelineEntry(
                                entry.atMs(), StatusLevel.of(entry.severity()), entry.nodes(), entry.text()))
                        .toList(),
                facts.answers().stream().map(NodeTokenStatistics::of).toList(),
                DashboardVoteSummary.of(facts),
                PmxcfsReplicaStatus.all(facts, nodes),
                facts.answers().stream()
                        .flatMap(DashboardViewModel::lines)
                        .sorted(Comparator.comparingLong(Line::atMs).reversed())
                        .toList());
    }

    /**
     * Replaces a long list of node names with their number, so that the event itself stays visible on the first screen.
     */
    private static ClusterTimeline.Entry brief(ClusterTimeline.Entry entry, ClusterFacts facts) {
        List<String> names = entry.nodes().stream()
                .flatMap(id -> facts.answer(id).stream())
                .map(NodeQueryResult::name)
                .toList();
        return names.size() <= MOST_NAMES
                ? entry
                : new ClusterTimeline.Entry(
                        entry.atMs(),
                        entry.severity(),
                        entry.nodes(),
                        entry.text().replace(TextFormatting.all(names), names.size() + " nodes"));
    }

    private static ExplainedFinding explained(Finding finding) {
        String explanation = Doctor.checks().stream()
                .filter(check -> check.code().equals(finding.code()))
                .map(HealthCheck::explanation)
                .findFirst()
                .orElse("");
        return new ExplainedFinding(
                finding.code(),
                StatusLevel.of(finding.severity()),
                finding.headline(),
                finding.evidence(),
                finding.advice(),
                finding.command(),
                explanation);
    }

    private static Stream<Line> lines(NodeQueryResult node) {
        NodeFacts told = node.facts();
        return told == null
                ? Stream.empty()
                : told.log().reversed().stream()
                        .limit(MOST_LINES_OF_A_NODE)
                        .map(line -> new Line(
                                line.atMs() - node.skewMs(),
                                node.name(),
                                line.level(),
                                TextFormatting.printable(line.text())));
    }
}
