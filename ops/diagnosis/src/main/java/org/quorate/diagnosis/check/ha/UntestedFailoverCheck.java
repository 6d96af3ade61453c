package org.quorate.diagnosis.check.ha;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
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
                would ask is not running. A node with an earlier release tests nothing, which is a note.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        PreflightFindings.of(exam).ifPresent(UntestedFailoverCheck::report);
    }

    private static void report(PreflightFindings findings) {
        HaOverview ha = findings.ha();
        Set<String> testing = new TreeSet<>();
        Set<String> older = new TreeSet<>();
        for (RespondingNode node : ha.cluster().proven().nodes()) {
            PreflightFacts facts = node.facts().preflight();
            if (facts != null && node.facts().haState().isPresent()) {
                testing.add(node.name());
            } else if (PreflightFacts.areUnsupportedBy(node.facts())) {
                older.add(node.toString());
            }
        }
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
        if (!older.isEmpty()) {
            findings.exam()
                    .report(Severity.NOTE, 0, "the HA services are not tested on " + TextFormatting.all(older))
                    .because("an earlier release runs there")
                    .suggestFix("Finish the upgrade.");
        }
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
