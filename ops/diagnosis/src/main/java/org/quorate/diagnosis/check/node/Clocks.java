package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports a node whose clock differs from that of the other nodes. */
public final class Clocks extends Check {
    private static final long LIMIT_MS = 2000;

    public Clocks() {
        super("QR-NODE-007", Stage.MACHINE, "The nodes' clocks differ", """
                corosync does not depend on the clocks. But logins, certificates, lock expiry and the order of log
                lines do. The doctor reports a difference of 2 s or more, after allowing for the duration of the
                query.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Answer> told = exam.cluster().answers().stream()
                .filter(answer -> answer.facts() != null)
                .toList();
        // With fewer than three nodes there is no majority, so the local clock is taken as correct.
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
                                + " at the time of the query")
                        .remedy(
                                "Enable time synchronization (NTP) on that node.",
                                exam.commands().on(answer.id(), "timedatectl set-ntp true"));
            }
        }
    }
}
