package org.quorate.diagnosis.check.join;

import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Warns of a rolling operation that waits for the operator. */
public final class RollingPausedCheck extends HealthCheck {
    public RollingPausedCheck() {
        super("QR-JOIN-012", DoctorCheckStage.CONSEQUENCE, "A rolling operation is paused", """
                A step of 'quorate rolling' has failed or timed out, or the operator has paused it. Its current node may
                be in HA maintenance, and changes of nodes, links and keys are refused. Fix the cause and run
                'quorate rolling resume', or end the operation with 'quorate rolling abort'.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RollingFacts.of(exam.cluster())
                .filter(rolling -> !rolling.advancesAt(exam.cluster().nowMs()))
                .ifPresent(rolling -> exam.report(
                                Severity.WARNING,
                                0,
                                "a rolling " + rolling.action() + " is " + (rolling.paused() ? "paused" : "overdue")
                                        + (rolling.node().isEmpty() ? "" : " at " + rolling.position()))
                        .because(rolling.reason().lines().toList())
                        .suggestFix(
                                "Fix the cause, and then resume or abort the operation. The command shows the details.",
                                FixTool.CLUSTER.read("quorate rolling status")));
    }
}
