package org.quorate.diagnosis.check.node;

import static org.quorate.diagnosis.finding.FixSteps.change;

import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a corosync process that is stopped or frozen. */
public final class CorosyncPausedCheck extends HealthCheck {

    public CorosyncPausedCheck() {
        super("QR-NODE-002", DoctorCheckStage.STANDSTILL, "corosync is paused", """
                The corosync process was stopped by a signal or a debugger, or frozen by systemd. The other nodes
                have evicted the node, or will do so within the token timeout. The node rejoins when the process
                resumes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            boolean isFrozen = node.facts()
                    .unit(SystemdUnitFacts.ENGINE)
                    .filter(SystemdUnitFacts::frozen)
                    .isPresent();
            node.facts()
                    .program(ProcessFacts.ENGINE)
                    .filter(engine -> engine.stopped() || isFrozen)
                    .ifPresent(engine -> exam.report(Severity.FAILURE, node.id(), "corosync on " + node + " is paused")
                            .because(
                                    isFrozen
                                            ? "systemd has frozen corosync.service"
                                            : "process " + engine.pid() + " is in state T (stopped)")
                            .explains(AffectedComponent.node(node.id()))
                            .suggestFix(
                                    "Resume corosync.",
                                    (isFrozen
                                                    ? Systemctl.THAW.of(SystemdUnitFacts.ENGINE)
                                                    : change("kill -CONT " + engine.pid()))
                                            .on(node.id())));
        }
    }
}
