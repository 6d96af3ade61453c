package org.quorate.diagnosis.check.svc;

import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitCommands;
import org.quorate.diagnosis.finding.UnitFailure;

/** Reports services that were killed, and the failed services of a node that sends no details. */
public final class FailedDependentServicesCheck extends HealthCheck {

    public FailedDependentServicesCheck() {
        super("QR-SVC-003", DoctorCheckStage.SERVICE, "Services that depend on the cluster have failed", """
                A service that needs corosync or pmxcfs was killed once and has logged no error, or its node runs a
                release that does not say why it has failed. The suggested command starts all services that are
                down, in dependency order.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            List<SystemdUnitFacts> killed = node.facts().units().stream()
                    .filter(unit -> unit.state().equals("failed")
                            && !List.of(SystemdUnitFacts.ENGINE, SystemdUnitFacts.FILES, SystemdUnitFacts.DEVICE)
                                    .contains(unit.name())
                            && UnitFailure.of(node, unit.name()).isEmpty())
                    .toList();
            exam.reportTogether(
                    killed, unit -> Observation.symptom(Part.UNIT_RESULT.of(node.id(), unit.name())), failed -> {
                        FindingBuilder finding = exam.report(
                                        Severity.WARNING,
                                        node.id(),
                                        TextFormatting.all(failed.stream()
                                                        .map(SystemdUnitFacts::name)
                                                        .toList()) + " on " + node
                                                + (failed.size() == 1 ? " has" : " have")
                                                + " failed")
                                .because(failed.stream()
                                        .map(unit -> UnitCommands.state(exam, node, unit))
                                        .toList());
                        finding.suggestFix(
                                "Start the services in dependency order. 'journalctl -u NAME' shows why a service failed.",
                                UnitCommands.start(node, failed.getFirst().name()));
                    });
        }
    }
}
