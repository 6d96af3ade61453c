package org.quorate.diagnosis.check.svc;

import java.time.Duration;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitCommands;
import org.quorate.diagnosis.finding.UnitFailure;

/** Reports a service that is in a crash loop. */
public final class CrashLoopCheck extends HealthCheck {
    private static final Duration LATELY = Duration.ofMinutes(2);
    private static final int OFTEN = 3;

    public CrashLoopCheck() {
        super("QR-SVC-004", DoctorCheckStage.SERVICE, "A service is in a crash loop", """
                The service keeps exiting or being killed, and systemd keeps restarting it. The finding quotes the
                problem that the service has published, or else its errors in the journal. For corosync, three starts
                within two minutes without a clean stop also count. Each of them causes two membership changes on the
                other nodes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            UnitFailure.all(node).stream()
                    .filter(failure -> failure.kind() == UnitFailure.Kind.LOOPING)
                    .forEach(failure -> failure.report(exam));
            if (isIn(node) && UnitFailure.of(node, SystemdUnitFacts.ENGINE).isEmpty()) {
                FindingBuilder findingBuilder = exam.report(
                                Severity.FAILURE, node.id(), "corosync on " + node + " is in a crash loop")
                        .because("it has started "
                                + node.facts()
                                        .recent(LoggedEvent.Kind.STARTED, LATELY)
                                        .size() + " times in two minutes");
                UnitCommands.explainDown(findingBuilder, node, SystemdUnitFacts.ENGINE);
                node.facts().recent(LoggedEvent.Kind.PROBLEM, LATELY).stream()
                        .reduce((_, later) -> later)
                        .ifPresent(last -> findingBuilder.because("its last warning or error: " + last.text()));
                findingBuilder.suggestFix(
                        "Check its log to find out why it exits.",
                        exam.commands().log(node.id(), SystemdUnitFacts.ENGINE, 100));
            }
        }
    }

    /** Returns whether the event log shows corosync in a crash loop, which it also does without systemd. */
    public static boolean isIn(RespondingNode node) {
        return node.facts().recent(LoggedEvent.Kind.STARTED, LATELY).size()
                        - node.facts().recent(LoggedEvent.Kind.STOPPED, LATELY).size()
                >= OFTEN;
    }
}
