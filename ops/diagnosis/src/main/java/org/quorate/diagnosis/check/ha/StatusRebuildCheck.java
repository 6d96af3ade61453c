package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports the nodes for which the master waits while it rebuilds its status. */
public final class StatusRebuildCheck extends HealthCheck {
    public StatusRebuildCheck() {
        super("QR-HA-021", DoctorCheckStage.CONSEQUENCE, "The HA master is rebuilding its status", """
                The master's status in /etc/pve has gone back in time, for example after a restore or a merge. The master does not
                trust it, and asks every node which services it runs. Running services keep running, but nothing is started or moved
                until the nodes have answered or are known to be off. With all nodes present, that takes a few rounds.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (HaClusterState.Node node : ha.state().nodes()) {
            if (node.awaitedForRebuild()) {
                exam.report(
                                Severity.WARNING,
                                ha.id(node.name()),
                                "the HA master is rebuilding its status, and waits for " + ha.title(node.name()))
                        .because("the node has not reported which services it runs")
                        .explains(AffectedComponent.haMaster())
                        .suggestFix(
                                ha.isMember(node.name())
                                        ? "If this lasts more than a minute, see 'journalctl -u quorate-ha' on that node."
                                        : "Bring the node back. Or power it off, check that it is off, and only then run 'quorate ha-manager confirm-off "
                                                + FixCommandBuilder.name(node.name()) + "'.");
            }
        }
    }
}
