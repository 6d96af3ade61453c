package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a node that could not be queried although {@code --cluster} requires every node to answer. */
public final class NotAsked extends Check {

    public NotAsked() {
        super("QR-NODE-010", Stage.RISK, "A node could not be queried", """
                With --cluster, every node must report its state, either through the quorate-api service on port
                8006 or over ssh as root. Problems that are visible only on that node remain unknown.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Answer answer : exam.everyNodeMustAnswer() ? exam.cluster().answers() : List.<Answer>of()) {
            if (answer.facts() == null && !exam.isExplained(Subject.node(answer.id()))) {
                exam.report(Severity.WARNING, answer.id(), exam.cluster().title(answer.id()) + " could not be queried")
                        .because(answer.failure())
                        .remedy(
                                "Start quorate-api on that node, and open its TCP port 8006.",
                                exam.commands().on(answer.id(), "systemctl restart quorate-api"));
            }
        }
    }
}
