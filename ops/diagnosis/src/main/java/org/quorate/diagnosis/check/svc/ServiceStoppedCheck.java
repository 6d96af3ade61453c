package org.quorate.diagnosis.check.svc;

import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitCommands;

/** Reports a cleanly stopped service, other than corosync and pmxcfs, that should be running. */
public final class ServiceStoppedCheck extends HealthCheck {
    private static final List<String> WATCHED = List.of("pvedaemon", "pveproxy", "pvestatd", "pacemaker");

    public ServiceStoppedCheck() {
        super("QR-SVC-006", DoctorCheckStage.SERVICE, "A service that the node needs is stopped", """
                quorate-api is stopped on a node of a cluster, so no node can join through it, and the other nodes
                cannot query it. To close its port on purpose, set 'enabled: no' in /etc/quorate/api.conf. The check
                also covers pvedaemon, pveproxy, pvestatd and pacemaker if they are enabled. Without pvestatd, the
                web interface shows the node with a question mark.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            ServiceFacts services = ServiceFacts.of(node.facts());
            for (SystemdUnitFacts unit : node.facts().units()) {
                boolean isNeeded = unit.name().equals(SystemdUnitFacts.API)
                        ? services.port() != null
                        : unit.enabled() && WATCHED.contains(unit.name());
                if (isNeeded
                        && unit.state().equals("inactive")
                        && services.unit(unit.name())
                                .filter(details -> !details.hasJob() && !details.isSkipped())
                                .isPresent()
                        && !isHeldUp(node, unit)) {
                    FindingBuilder finding = exam.report(
                                    Severity.WARNING, node.id(), unit.name() + " is not running on " + node)
                            .about(AffectedComponent.unit(node.id(), unit.name()))
                            .onlyWhenSettled()
                            .because(UnitCommands.state(exam, node, unit));
                    UnitCommands.explainDown(finding, node, unit.name());

                    finding.suggestFix(
                            "Start it, unless it was stopped on purpose.",
                            FixSteps.unmask(unit)
                                    .then(UnitCommands.start(unit.name()))
                                    .on(node.id()));
                }
            }
        }
    }

    private static boolean isHeldUp(RespondingNode node, SystemdUnitFacts unit) {
        return node.facts().units().stream()
                .anyMatch(needed -> !needed.isActive()
                        && needed.enabled()
                        && UnitCommands.dependents(needed.name()).contains(unit.name()));
    }
}
