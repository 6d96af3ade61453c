package org.quorate.diagnosis.check.ha;

import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitCommands;

/** Reports members whose local resource manager has stopped writing its status. */
public final class DeadLrmCheck extends HealthCheck {

    public DeadLrmCheck() {
        super("QR-HA-002", DoctorCheckStage.CONSEQUENCE, "The local resource manager of a node is not running", """
                The node is a cluster member, but its local resource manager (LRM) is stopped or has not written its status for a minute.
                The node cannot start, stop or take over HA services. If the LRM hangs while it has armed the watchdog, the node is
                about to be reset. Services under a lease keep running. If the LRM was stopped, the suggested command starts it.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        if (ha.state().serviceCount() == 0) {
            return;
        }
        for (HaClusterState.Node node : ha.state().nodes()) {
            long id = ha.id(node.name());
            boolean isStopped = ha.isManagerStopped(node.name());
            boolean isSilent = !ha.hasLiveLrm(node) && !ha.mayBeStarting(node.name());
            if (!ha.isMember(node.name()) || ha.isDetached(node) || !(isStopped || isSilent)) {
                continue;
            }
            exam.report(
                            node.activeServices() > 0 ? Severity.FAILURE : Severity.WARNING,
                            id,
                            "the HA manager on " + ha.title(node.name())
                                    + (isStopped ? " is stopped" : " does not report"))
                    .about(Part.HA_LRM.of(id))
                    .because(
                            node.lrmMs() == 0
                                    ? "its LRM has never written a status"
                                    : "its LRM last wrote its status "
                                            + TextFormatting.duration(ha.ageMs(node.name(), node.lrmMs()))
                                            + " ago, in the mode " + node.mode())
                    .because(exam.cluster().node(id).stream()
                            .flatMap(each -> Stream.concat(
                                            each.facts().haUnits().stream(),
                                            each.facts().unit(SystemdUnitFacts.WATCHDOG_MUX).stream())
                                    .map(unit -> UnitCommands.state(exam, each, unit)))
                            .toList())
                    .because("the node has " + TextFormatting.count(node.services(), "HA service"))
                    .because(ha.local(node.name()).complaints().stream()
                            .limit(2)
                            .map(line -> "it logged: " + line.text())
                            .toList())
                    .suggestFix(
                            "Start the HA daemons there. 'journalctl -u quorate-ha' shows why they have stopped or what they wait for.",
                            new HaFixCommands(ha).startDaemons(node.name()));
        }
    }
}
