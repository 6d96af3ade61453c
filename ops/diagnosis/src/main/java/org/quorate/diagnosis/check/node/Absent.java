package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a listed node that is not in the membership, if no other check has found the cause. */
public final class Absent extends Check {

    public Absent() {
        super("QR-NODE-008", Stage.SYMPTOM, "A node is not in the cluster membership", """
                The doctor found no cause on the node, usually because it could not query the node. If none of the
                node's addresses answers a ping, the node is powered off or unreachable. Otherwise run
                'quorate doctor' on that node for details.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Ring ring = exam.cluster().mainRing().orElse(null);
        for (Answer answer : ring == null ? List.<Answer>of() : exam.cluster().answers()) {
            long id = answer.id();
            boolean isListed = ring != null && ring.settings().node(id).isPresent();
            if (isListed
                    && !exam.cluster().isIn(id)
                    && !exam.isExplained(Subject.node(id))
                    && !isCutOffByKnownCause(exam, id)) {
                report(exam, answer);
            }
        }
    }

    private static boolean isCutOffByKnownCause(Examination exam, long id) {
        List<Integer> links = exam.cluster().own().facts().settings().links();
        List<Long> members = exam.cluster().mainRing().map(Ring::members).orElse(List.of());
        return members.stream().anyMatch(member -> links.stream().allMatch(link -> exam.isExplained(member, id, link)));
    }

    private static void report(Examination exam, Answer answer) {
        long id = answer.id();
        List<Echo> echoes = exam.nodes().stream()
                .flatMap(node -> node.facts().echoes().stream())
                .filter(echo -> echo.node() == id)
                .toList();
        boolean isDark =
                answer.facts() == null && !echoes.isEmpty() && echoes.stream().allMatch(echo -> echo.answered() == 0);
        Draft draft = exam.report(
                        Severity.FAILURE,
                        id,
                        exam.cluster().title(id)
                                + (isDark ? " is powered off or unreachable" : " is not in the cluster membership"))
                .explains(Subject.node(id));
        exam.nodes().stream()
                .filter(node -> exam.cluster().isIn(node.id()))
                .limit(1)
                .forEach(node -> node.facts().events().stream()
                        .filter(event -> event.left().contains(id))
                        .reduce((_, later) -> later)
                        .ifPresent(event ->
                                draft.because("it " + (event.cause().equals("leave") ? "left cleanly" : "was evicted")
                                        + " at " + exam.when(node, event.atMs()))));
        if (isDark) {
            draft.because("none of its addresses answers a ping")
                    .remedy("Check its power and cables. If it will never return, remove it with: pvecm delnode "
                            + answer.name());
        } else if (exam.cluster().practice() != null) {
            draft.because("corosync is running on it, but receives nothing from the other nodes")
                    .remedy(
                            "If the partition is simulated, heal it.",
                            exam.commands().quorate("heal"));
        } else if (answer.facts() == null) {
            draft.because("it could not be queried: " + answer.failure())
                    .remedy(
                            "Run the doctor on that node.",
                            exam.commands().on(id, "quorate doctor --local || systemctl status corosync"));
        } else {
            draft.because("corosync is running on it, and no cause was found on that machine")
                    .remedy(
                            "Look for a firewall between the nodes that drops UDP. This command shows the event log.",
                            exam.commands().quorate("history"));
        }
    }
}
