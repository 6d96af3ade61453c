package org.quorate.agent.alerts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.finding.Acknowledgements;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

/**
 * What one run of the doctor has found, and what it may have missed.
 *
 * @param atMs in ms since the epoch
 * @param findings the failures, the warnings that nobody has acknowledged, and the note that no vote is left to spare
 * @param muted the groups of the findings that persist, but are acknowledged or folded under a cause
 * @param absentNodes the ids of the listed nodes that are no members
 * @param gaps the missing facts: {@code ID/} for all of a node, and {@code ID/PROBE} for a part
 * @param seesOthers whether any other node has given its facts
 */
public record Examination(
        long atMs,
        List<Sighting> findings,
        Set<String> muted,
        Set<Long> absentNodes,
        Set<String> gaps,
        boolean seesOthers) {
    private static final Pattern CODE = Pattern.compile("QR-[A-Z]+-\\d+");

    private static final String NODE_NOT_MEMBER = "QR-NODE-008";
    private static final String NO_VOTE_TO_SPARE = "QR-QUORUM-004";

    /** A finding as an alert needs it. */
    public record Sighting(FindingKey key, Severity severity, String nodeName, String headline, List<String> details) {
        boolean isFailure() {
            return severity == Severity.FAILURE;
        }
    }

    /** Runs the doctor. Answers that are not authenticated count as missing, so an impostor cannot write an alert. */
    public static Examination of(ClusterFacts collected) {
        ClusterFacts cluster = collected.proven();
        return of(cluster, Doctor.examine(cluster, true));
    }

    static Examination of(ClusterFacts cluster, DoctorReport report) {
        Acknowledgements acknowledgements = Acknowledgements.of(cluster);
        Set<String> muted = report.notes().stream()
                .filter(note -> acknowledgements.covers(note.code(), note.node()))
                .map(note -> keyOf(note).group())
                .collect(Collectors.toCollection(HashSet::new));
        Stream.concat(report.findings().stream(), report.notes().stream())
                .flatMap(finding -> finding.symptoms().stream())
                .forEach(symptom -> muted.add(FindingKey.of(symptom.code(), symptom.node(), symptom.headline())
                        .group()));
        Set<Long> absent = cluster.answers().stream()
                .map(NodeQueryResult::id)
                .filter(id -> cluster.answers().size() > 1 && !cluster.isIn(id))
                .collect(Collectors.toSet());
        Set<String> gaps = new TreeSet<>();
        cluster.answers().stream()
                .filter(answer -> !cluster.isOff(answer.id()))
                .forEach(answer -> missingParts(answer.facts()).forEach(part -> gaps.add(answer.id() + "/" + part)));
        if (report.notes().stream()
                .anyMatch(note ->
                        note.stage() == DoctorCheckStage.TRANSITION || note.stage() == DoctorCheckStage.VERIFICATION)) {
            gaps.add("unsettled");
        }
        // A check that has failed is listed with its code.
        report.unknown().forEach(line -> CODE.matcher(line).results().forEach(code -> gaps.add(code.group())));
        Stream<Finding> margin = report.notes().stream()
                .filter(note ->
                        note.code().equals(NO_VOTE_TO_SPARE) && !acknowledgements.covers(note.code(), note.node()));
        return new Examination(
                cluster.nowMs(),
                Stream.concat(report.findings().stream(), margin)
                        .map(finding -> sighting(finding, cluster))
                        .toList(),
                muted,
                absent,
                gaps,
                cluster.nodes().size() > 1);
    }

    private static Set<String> missingParts(@Nullable NodeFacts facts) {
        if (facts == null) {
            return Set.of("");
        }
        Set<String> parts = new TreeSet<>(facts.unknown().keySet());
        if (facts.ring() == null) {
            parts.add(NodeFacts.RING);
        }
        if (!facts.isTreeWritable()) {
            parts.add(NodeFacts.TREE);
        }
        return parts;
    }

    private static FindingKey keyOf(Finding finding) {
        return FindingKey.of(finding.code(), finding.node(), finding.headline());
    }

    /** The fix is left out, because a command that is safe now may be harmful when the alert is read. */
    private static Sighting sighting(Finding finding, ClusterFacts cluster) {
        List<String> details = new ArrayList<>(finding.evidence());
        finding.symptoms().forEach(symptom -> details.add("As a result, " + symptom.headline()));
        details.add("Run 'quorate doctor' for the current state and the fix.");
        return new Sighting(
                keyOf(finding),
                finding.severity(),
                cluster.answer(finding.node()).map(NodeQueryResult::name).orElse(""),
                finding.headline(),
                details);
    }

    boolean has(FindingKey key) {
        return findings.stream().anyMatch(finding -> finding.key.equals(key));
    }

    /** Returns what could hide a finding: missing facts, and failures or variants that may take its place. */
    List<String> obstacles(FindingKey key) {
        Set<String> obstacles = new TreeSet<>(gaps);
        for (Sighting other : findings) {
            if (other.key.group().equals(key.group())) {
                obstacles.add(other.key.variant());
            } else if (other.isFailure()) {
                obstacles.add(other.key.group());
            }
        }
        return List.copyOf(obstacles);
    }

    /** Returns whether the doctor would have reported the finding if it persisted, in whatever words. */
    boolean provesGone(AlertLedger.OpenFinding open) {
        FindingKey key = open.key();
        // Nothing can hide that a node is back. Left open, this finding would suppress the alert about its next loss.
        if (key.code().equals(NODE_NOT_MEMBER) && isAnsweringMember(key.node())) {
            return true;
        }
        return !muted.contains(key.group())
                && !absentNodes.contains(key.node())
                && obstacles(key).stream()
                        .allMatch(obstacle -> open.seenDespite().contains(obstacle)
                                || open.seenDespite().contains(obstacle.substring(0, obstacle.indexOf('/') + 1)));
    }

    private boolean isAnsweringMember(long node) {
        return !absentNodes.contains(node) && !gaps.contains(node + "/") && !gaps.contains(node + "/" + NodeFacts.RING);
    }
}
