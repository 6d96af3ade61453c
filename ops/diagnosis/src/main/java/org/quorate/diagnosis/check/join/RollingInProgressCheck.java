package org.quorate.diagnosis.check.join;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;

/** Notes a running rolling operation, which explains that the daemons of its current node are down. */
public final class RollingInProgressCheck extends HealthCheck {
    private static final List<String> DISRUPTIVE_STEPS = List.of("command", "restart", "reboot", "verify");

    public RollingInProgressCheck() {
        super("QR-JOIN-011", DoctorCheckStage.TRANSITION, "A rolling operation is in progress", """
                'quorate rolling' is restarting, rebooting or upgrading one node at a time. The doctor does not report
                that the current node is down, until its step times out. It reports the faults of the other nodes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RollingFacts.of(exam.cluster())
                .filter(rolling -> rolling.advancesAt(exam.cluster().nowMs()))
                .ifPresent(rolling -> {
                    FindingBuilder note = exam.report(
                                    Severity.NOTE, 0, "a rolling " + rolling.action() + " is at " + rolling.position())
                            .because(rolling.reason().lines().toList());
                    exam.cluster().answers().stream()
                            .filter(node -> node.name().equals(rolling.node()))
                            .forEach(node -> {
                                note.disturbsOnly(node.id());
                                if (DISRUPTIVE_STEPS.contains(rolling.step())) {
                                    explainDowntime(note, exam.cluster(), node.id());
                                }
                            });
                    note.suggestFix("Wait until it has finished.", FixTool.CLUSTER.read("quorate rolling status"));
                });
    }

    private static void explainDowntime(FindingBuilder note, ClusterFacts cluster, long id) {
        // A member that counted as down would explain why any other node is absent from its ring.
        boolean takesPart = cluster.isIn(id)
                && cluster.node(id).filter(MissingFacts::isCorosyncDown).isEmpty();
        note.explains(takesPart ? AffectedComponent.Part.KNET.of(id) : AffectedComponent.node(id))
                .explains(AffectedComponent.device(id))
                .explains(AffectedComponent.files(id));
        Stream.of(
                        SystemdUnitFacts.ENGINE,
                        SystemdUnitFacts.FILES,
                        SystemdUnitFacts.API,
                        SystemdUnitFacts.DEVICE,
                        SystemdUnitFacts.HA,
                        SystemdUnitFacts.WATCHDOG_MUX)
                .forEach(unit -> note.explains(AffectedComponent.unit(id, unit)));
    }
}
