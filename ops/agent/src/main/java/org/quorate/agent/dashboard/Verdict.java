package org.quorate.agent.dashboard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckStage;

/**
 * The one source of the page's status and of every yellow or red mark on it. It is the doctor's report, with a finding added for each
 * failure that the page would show and the report does not cover. No mark may be worse than its level.
 *
 * @param level OK only if the report's status is WELL, nothing had to be added, and the state of every node is known
 * @param findings failures, warnings and notes, in that order
 * @param unknown one line for each thing that could not be verified
 */
record Verdict(StatusLevel level, List<ShownFinding> findings, List<String> unknown) {
    private static final int MOST_EVIDENCE = 10;

    /**
     * Reconciles the report with what the page has observed.
     *
     * @param cause the last line of evidence of a failure that the report does not cover
     * @param linksDown a description of each link that is down
     * @param haFailures a description of each failed item in the HA section
     */
    static Verdict of(
            DoctorReport report,
            String cause,
            List<NodeCondition> nodes,
            List<String> linksDown,
            List<String> haFailures) {
        List<ShownFinding> findings = new ArrayList<>();
        Stream.concat(report.findings().stream(), report.notes().stream())
                .forEachOrdered(finding -> findings.add(ShownFinding.of(finding, findings)));
        // While the doctor withholds its judgment, as it does for a node that is starting, the page does too.
        if (report.status() != DoctorReport.Status.UNKNOWN) {
            addUnexplained(findings, cause, nodes, linksDown, haFailures);
        }
        findings.sort(Comparator.comparing(ShownFinding::level).reversed());
        List<String> unknown = new ArrayList<>(report.unknown());
        List<NodeCondition> unverified =
                nodes.stream().filter(node -> node.level() != StatusLevel.OK).toList();
        if (!findings.isEmpty() && findings.getFirst().level().isProblem()) {
            return new Verdict(findings.getFirst().level(), findings, unknown);
        }
        if (unknown.isEmpty()) {
            unverified.forEach(node -> unknown.add(
                    "the state of " + node.node().name() + (node.problem().isEmpty() ? "" : ": " + node.problem())));
        }
        boolean isWell = report.status() == DoctorReport.Status.WELL && unverified.isEmpty();
        return new Verdict(isWell ? StatusLevel.OK : StatusLevel.UNKNOWN, findings, unknown);
    }

    private static void addUnexplained(
            List<ShownFinding> findings,
            String cause,
            List<NodeCondition> nodes,
            List<String> linksDown,
            List<String> haFailures) {
        List<ShownFinding> reported = List.copyOf(findings);
        for (NodeCondition node : nodes) {
            if (node.level() == StatusLevel.FAILURE && causes(node, reported).isEmpty()) {
                findings.add(ShownFinding.unexplained(
                        StatusLevel.FAILURE,
                        node.node().id(),
                        node.node().name() + ": " + node.problem(),
                        List.of(cause),
                        findings));
            }
        }
        // A note may be the acknowledged warning about that link.
        if (!linksDown.isEmpty()
                && findings.stream().noneMatch(each -> each.level().isProblem() || isPresent(each))) {
            findings.add(ShownFinding.unexplained(
                    StatusLevel.WARNING, 0, "A link is down", evidence(linksDown, cause), findings));
        }
        if (!haFailures.isEmpty()
                && findings.stream().noneMatch(each -> each.level().isProblem())) {
            findings.add(ShownFinding.unexplained(
                    StatusLevel.FAILURE, 0, "HA has a failure", evidence(haFailures, cause), findings));
        }
    }

    private static List<String> evidence(List<String> lines, String cause) {
        return Stream.concat(lines.stream().limit(MOST_EVIDENCE), Stream.of(cause))
                .toList();
    }

    /** Returns whether a finding is about a present fault, and not about a risk or the past. */
    private static boolean isPresent(ShownFinding finding) {
        return finding.stage().compareTo(DoctorCheckStage.RISK) < 0;
    }

    /**
     * Returns the findings that account for a failed node: its own, or else the first that names it or has a symptom
     * on it, or else the first about the whole cluster. A warning or a note counts only if
     * it reports a change in progress, or the failed verification itself.
     */
    private static List<ShownFinding> causes(NodeCondition node, List<ShownFinding> findings) {
        List<ShownFinding> candidates = findings.stream()
                .filter(each -> each.level() == StatusLevel.FAILURE
                        || each.stage() == DoctorCheckStage.TRANSITION
                        || each.stage() == DoctorCheckStage.VERIFICATION)
                .toList();
        List<ShownFinding> own = candidates.stream()
                .filter(each -> each.node() == node.node().id())
                .toList();
        return !own.isEmpty()
                ? own
                : Stream.concat(
                                candidates.stream()
                                        .filter(each -> each.names(node.node().name())
                                                || each.symptoms().stream()
                                                        .anyMatch(symptom -> symptom.node()
                                                                == node.node().id())),
                                candidates.stream().filter(each -> each.node() == 0 || node.dependsOnOthers()))
                        .limit(1)
                        .toList();
    }

    /** Returns the findings to which a node's card links, worst first. */
    List<ShownFinding> about(NodeCondition node) {
        return Stream.concat(
                        node.level() == StatusLevel.FAILURE ? causes(node, findings).stream() : Stream.empty(),
                        problems().stream()
                                .filter(each -> each.node() == node.node().id()))
                .distinct()
                .sorted(Comparator.comparing(ShownFinding::level).reversed())
                .toList();
    }

    /** Returns the failures and warnings. */
    List<ShownFinding> problems() {
        return findings.stream().filter(each -> each.level().isProblem()).toList();
    }

    /** Returns the mark for an observation. One that the findings do not back, such as an acknowledged risk, loses its color. */
    StatusLevel limit(StatusLevel observed) {
        return observed.limitedTo(level);
    }

    /** Returns the verdict as a sentence. */
    String summary() {
        if (!level.isProblem()) {
            return level == StatusLevel.OK
                    ? "No problems found."
                    : "Health is not verified: a change is in progress, or a node could not be checked.";
        }
        List<String> counts = new ArrayList<>();
        for (StatusLevel each : List.of(StatusLevel.FAILURE, StatusLevel.WARNING)) {
            long count =
                    findings.stream().filter(finding -> finding.level() == each).count();
            if (count > 0) {
                counts.add(TextFormatting.count(count, each.word()));
            }
        }
        return TextFormatting.all(counts) + '.';
    }
}
