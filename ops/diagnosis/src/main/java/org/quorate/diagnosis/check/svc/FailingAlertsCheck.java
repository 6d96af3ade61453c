package org.quorate.diagnosis.check.svc;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.host.ServiceProblem;

/** Reports what keeps quorate-api from sending alerts. */
public final class FailingAlertsCheck extends HealthCheck {
    public FailingAlertsCheck() {
        super("QR-SVC-020", DoctorCheckStage.RISK, "Alerts cannot be sent", """
                No node has been able to deliver an alert to one of the targets for a minute, or quorate-api cannot read or copy the
                targets, or cannot examine the cluster. Alerts wait in a queue and are retried. 'quorate alerts test' tries every
                target from every node.
                """);
    }

    /** The finding is about the cluster, or it would be cleared whenever another node takes over the alerts. */
    @Override
    public void examine(DoctorCheckContext exam) {
        List<String> problems = new ArrayList<>();
        for (RespondingNode node : exam.nodes()) {
            ServiceFacts.of(node.facts())
                    .unit(SystemdUnitFacts.API)
                    .map(UnitDetails::problem)
                    .filter(problem -> problem.code().equals(ServiceProblem.ALERTS_FAILING) && !problem.hasExited())
                    .ifPresent(problem -> problems.add(node.name() + ": " + problem.text()));
        }
        if (!problems.isEmpty()) {
            exam.report(Severity.WARNING, 0, "the cluster cannot send all alerts")
                    .because(problems)
                    .suggestFix(
                            "Remove the cause, or the target. This command shows the last error on each node.",
                            FixTool.QUORATE.read("quorate alerts list"));
        }
    }
}
