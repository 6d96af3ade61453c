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

/** A node is not in the ring. */
public final class Absent extends Check {

    public Absent() {
        super("QR-NODE-008", Stage.SYMPTOM, "A node is not in the ring", """
                No cause was found on the node, mostly because it cannot be asked. If nothing answers at any of its
                addresses, it is off or cut off. Else 'quorate doctor' on that node knows more.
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
                        exam.cluster().title(id) + (isDark ? " is off or cut off" : " is not in the ring"))
                .explains(Subject.node(id));
        exam.nodes().stream()
                .filter(node -> exam.cluster().isIn(node.id()))
                .limit(1)
                .forEach(node -> node.facts().events().stream()
                        .filter(event -> event.left().contains(id))
                        .reduce((_, later) -> later)
                        .ifPresent(event ->
                                draft.because("it " + (event.cause().equals("leave") ? "left in order" : "was given up")
                                        + " at " + exam.when(node, event.atMs()))));
        if (isDark) {
            draft.because("none of its addresses answers a ping")
                    .remedy("Look at its power and its cables. If it is gone for good: pvecm delnode " + answer.name());
        } else if (exam.cluster().practice() != null) {
            draft.because("its engine runs, and hears no other")
                    .remedy("If the cut is simulated, end it.", exam.commands().quorate("heal"));
        } else if (answer.facts() == null) {
            draft.because("it could not be asked: " + answer.failure())
                    .remedy(
                            "Ask there.",
                            exam.commands().on(id, "quorate doctor --local || systemctl status corosync"));
        } else {
            draft.because("its engine runs, and nothing was found on the machine")
                    .remedy(
                            "Look for a firewall between the nodes that drops UDP. This shows what happened.",
                            exam.commands().quorate("history"));
        }
    }
}
