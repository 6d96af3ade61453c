package org.quorate.diagnosis.check.ha;

import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PreflightFindings;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.preflight.Obstacle;

/** Reports running HA services that no other node may take. */
public final class NoStandbyCheck extends HealthCheck {
    public NoStandbyCheck() {
        super("QR-HA-041", DoctorCheckStage.RISK, "An HA service has no node to fail over to", """
                If the node of the service were lost, the manager would find no other. The rules exclude them, or they
                are absent, in maintenance, or without a working LRM. Acknowledge this warning if the service is meant
                to run on only one node.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        PreflightFindings.of(exam).ifPresent(NoStandbyCheck::report);
    }

    private static void report(PreflightFindings findings) {
        HaOverview ha = findings.ha();
        findings.grouped(Obstacle.Kind.PLACEMENT).forEach((obstacles, services) -> {
            FindingBuilder finding = findings.exam()
                    .report(Severity.WARNING, 0, HaFixCommands.some(services) + " cannot fail over")
                    .because(obstacles.getFirst().text())
                    .onlyWhenSettled();
            for (HaClusterState.Service service : services) {
                AffectedComponent failover = AffectedComponent.haFailover(service.id());
                finding.about(failover);
                ha.cluster().nodes().stream()
                        .flatMap(node -> Stream.ofNullable(node.facts().preflight()))
                        .flatMap(facts -> facts.placements().stream())
                        .filter(placement -> placement.service().equals(service.id()))
                        .limit(1)
                        .flatMap(placement -> placement.allowed().stream())
                        .map(ha::id)
                        .flatMap(id ->
                                Stream.of(AffectedComponent.Part.HA_LRM.of(id), AffectedComponent.Part.KNET.of(id)))
                        .forEach(cause -> findings.exam().dependency(cause, failover));
            }
            findings.advise(finding, "Relax the rules, or bring back a node that they allow.");
        });
    }
}
