package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** A node could not be asked. */
public final class NotAsked extends Check {

    public NotAsked() {
        super("QR-NODE-010", Stage.RISK, "A node could not be asked", """
                With --cluster every node has to tell its facts: by the service quorate-api on port 8006, or by
                root's ssh. What only that node could see is unknown.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Answer answer : exam.everyNodeMustAnswer() ? exam.cluster().answers() : List.<Answer>of()) {
            if (answer.facts() == null && !exam.isExplained(Subject.node(answer.id()))) {
                exam.report(Severity.WARNING, answer.id(), exam.cluster().title(answer.id()) + " could not be asked")
                        .because(answer.failure())
                        .remedy(
                                "Start the service there, and open TCP port 8006 to it.",
                                exam.commands().on(answer.id(), "systemctl restart quorate-api"));
            }
        }
    }
}
