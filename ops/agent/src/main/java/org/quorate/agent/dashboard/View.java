package org.quorate.agent.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.history.Story;

/**
 * Everything that the page shows for one collection of facts. The format is private to the page and this service, and
 * may change with them.
 *
 * @param node the node that collected the facts
 * @param nowMs the time by that node's clock, in ms since the epoch, like all times here
 * @param story the timeline, newest first, like the log
 */
record View(
        String cluster,
        String node,
        long nowMs,
        Level status,
        FiveAnswers answers,
        List<Diagnosis> findings,
        List<String> unknown,
        List<NodeCard> nodes,
        List<LinkMatrix> links,
        List<Moment> story,
        List<TokenTimes> token,
        @Nullable Ballot votes,
        List<Replica> files,
        List<Line> log) {
    private static final int MOST_MOMENTS = 200;
    private static final int MOST_NAMES = 4;
    private static final int MOST_LINES_OF_A_NODE = 40;

    /** A finding with the explanation of its code. */
    record Diagnosis(
            String code,
            Level level,
            String headline,
            List<String> evidence,
            String advice,
            String command,
            String explanation) {}

    /** An entry of the timeline. */
    record Moment(long atMs, Level level, List<Long> nodes, String text) {}

    /** A line of a node's corosync log. */
    record Line(long atMs, String node, String level, String text) {}

    static View of(ClusterFacts facts) {
        Report report = Doctor.examine(facts, false);
        List<Story.Entry> story =
                Story.of(facts).stream().map(entry -> brief(entry, facts)).toList();
        List<NodeCard> nodes = NodeCard.all(facts, report);
        return new View(
                facts.own().facts().settings().text("totem.cluster_name"),
                facts.own().name(),
                facts.nowMs(),
                switch (report.status()) {
                    case WELL -> Level.OK;
                    case UNKNOWN -> Level.UNKNOWN;
                    case WARNING -> Level.WARNING;
                    case FAILURE -> Level.FAILURE;
                },
                FiveAnswers.of(facts, report, story),
                Stream.concat(report.findings().stream(), report.notes().stream())
                        .map(View::explained)
                        .toList(),
                report.unknown(),
                nodes,
                LinkMatrix.all(facts),
                story.reversed().stream()
                        .limit(MOST_MOMENTS)
                        .map(entry -> new Moment(entry.atMs(), Level.of(entry.severity()), entry.nodes(), entry.text()))
                        .toList(),
                facts.answers().stream().map(TokenTimes::of).toList(),
                Ballot.of(facts),
                Replica.all(facts, nodes),
                facts.answers().stream()
                        .flatMap(View::lines)
                        .sorted(Comparator.comparingLong(Line::atMs).reversed())
                        .toList());
    }

    /**
     * Replaces a long list of node names with their number, so that the event itself stays visible on the first screen.
     */
    private static Story.Entry brief(Story.Entry entry, ClusterFacts facts) {
        List<String> names = entry.nodes().stream()
                .flatMap(id -> facts.answer(id).stream())
                .map(Answer::name)
                .toList();
        return names.size() <= MOST_NAMES
                ? entry
                : new Story.Entry(
                        entry.atMs(),
                        entry.severity(),
                        entry.nodes(),
                        entry.text().replace(Words.all(names), names.size() + " nodes"));
    }

    private static Diagnosis explained(Finding finding) {
        String explanation = Doctor.checks().stream()
                .filter(check -> check.code().equals(finding.code()))
                .map(Check::explanation)
                .findFirst()
                .orElse("");
        return new Diagnosis(
                finding.code(),
                Level.of(finding.severity()),
                finding.headline(),
                finding.evidence(),
                finding.advice(),
                finding.command(),
                explanation);
    }

    private static Stream<Line> lines(Answer node) {
        NodeFacts told = node.facts();
        return told == null
                ? Stream.empty()
                : told.log().reversed().stream()
                        .limit(MOST_LINES_OF_A_NODE)
                        .map(line -> new Line(
                                line.atMs() - node.skewMs(), node.name(), line.level(), Words.printable(line.text())));
    }
}
