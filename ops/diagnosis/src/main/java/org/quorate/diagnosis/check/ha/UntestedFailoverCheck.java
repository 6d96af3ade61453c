package org.quorate.diagnosis.check.ha;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PreflightFindings;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.preflight.Obstacle;

/** Reports what a node that has answered could not test about the HA services. */
public final class UntestedFailoverCheck extends HealthCheck {
    public UntestedFailoverCheck() {
        super("QR-HA-043", DoctorCheckStage.RISK, "It is not known whether an HA service can fail over", """
                A test of what the service needs has no result. A file system may hang, or a daemon that the test
                would ask is not running.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        PreflightFindings.of(exam).ifPresent(UntestedFailoverCheck::report);
    }

    private static void report(PreflightFindings findings) {
        HaOverview ha = findings.ha();
        Set<String> testing = ha.cluster().proven().nodes().stream()
                .filter(node -> node.facts().preflight() != null
                        && node.facts().haState().isPresent())
                .map(RespondingNode::name)
                .collect(Collectors.toSet());
        if (testing.isEmpty()) {
            return;
        }
        findings.grouped(Obstacle.Kind.UNKNOWN).forEach((obstacles, services) -> {
            List<Obstacle> untested = obstacles.stream()
                    .filter(each -> testing.contains(each.node())
                            && services.stream().anyMatch(HaClusterState.Service::isAsRequested))
                    .toList();
            if (!untested.isEmpty()) {
                findings.advise(
                        findings.warn(services, "could not be tested", untested),
                        "Remove what keeps the test from its result.");
            }
        });
        if (ha.state().serviceCount() > HaClusterState.MAX_SERVICES) {
            findings.exam()
                    .report(
                            Severity.NOTE,
                            0,
                            "the failover of only " + HaClusterState.MAX_SERVICES + " HA services is tested")
                    .because("the cluster has " + ha.state().serviceCount())
                    .suggestFix("Test the others by moving them.");
        }
    }
}
