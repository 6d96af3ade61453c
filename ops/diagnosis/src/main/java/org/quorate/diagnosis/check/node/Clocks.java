package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** The clocks differ. */
public final class Clocks extends Check {
    private static final long LIMIT_MS = 2000;

    public Clocks() {
        super("QR-NODE-007", Stage.MACHINE, "The clocks differ", """
                The ring does not care. But logins, certificates, the age of locks and the order of logs do. A
                difference counts from two seconds on, beyond what the time of asking could explain.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Answer> told = exam.cluster().answers().stream()
                .filter(answer -> answer.facts() != null)
                .toList();
        // of two, the asker is taken to be right
        long usualMs = told.size() < 3
                ? 0
                : told.stream().map(Answer::skewMs).sorted().toList().get(told.size() / 2);
        for (Answer answer : told) {
            long offMs = answer.skewMs() - usualMs;
            if (Math.abs(offMs) >= LIMIT_MS) {
                exam.report(
                                Severity.WARNING,
                                answer.id(),
                                "the clock of " + exam.cluster().title(answer.id()) + " is "
                                        + Words.duration(Math.abs(offMs)) + (offMs > 0 ? " ahead" : " behind"))
                        .because("compared with " + (told.size() < 3 ? "this node" : "most nodes")
                                + " while it was asked")
                        .remedy(
                                "Have it set by the network.",
                                exam.commands().on(answer.id(), "timedatectl set-ntp true"));
            }
        }
    }
}
