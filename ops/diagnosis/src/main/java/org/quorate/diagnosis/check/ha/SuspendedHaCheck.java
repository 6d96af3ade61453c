package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaClusterState.Service;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.status.NodeState;

/** Reports services and nodes that an operator has taken out of HA. */
public final class SuspendedHaCheck extends HealthCheck {

    private static final long MAINTENANCE_MS = 900_000;

    public SuspendedHaCheck() {
        super("QR-HA-030", DoctorCheckStage.CONSEQUENCE, "A service or a node is left out of HA", """
                A service in the state ignored is neither restarted nor recovered, and nothing keeps it from running on
                several nodes. A node in maintenance takes over no service, also after its reboot; that is a note for 15
                minutes, and then a warning. Undo the setting when the work is done, or acknowledge the warning.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        ha.state().services().stream().filter(Service::isIgnored).forEach(service -> reportIgnored(exam, ha, service));
        ha.state().nodes().stream()
                .filter(node -> node.maintenance() && ha.isMember(node.name()))
                .forEach(node -> reportMaintenance(exam, ha, node.name()));
    }

    private static void reportIgnored(DoctorCheckContext exam, HaOverview ha, Service service) {
        List<RespondingNode> hosts = exam.nodes().stream()
                .filter(node -> node.facts()
                        .haLocal()
                        .instance(service.id())
                        .filter(each -> !each.isDown())
                        .isPresent())
                .toList();
        exam.report(
                        Severity.WARNING,
                        0,
                        service.id() + " is set to ignored, so HA does not "
                                + (hosts.size() > 1 ? "keep it from running twice" : "restart or recover it"))
                .because(hosts.isEmpty() ? List.of() : List.of("it runs on " + TextFormatting.all(hosts)))
                .suggestFix(
                        "Let HA manage it again when the work on it is done.",
                        new HaFixCommands(ha)
                                .change(FixTool.PROXMOX, "set " + HaFixCommands.word(service) + " --state started")
                                .losing("HA starts the service if it is stopped, and stops all copies but one"));
    }

    private static void reportMaintenance(DoctorCheckContext exam, HaOverview ha, String node) {
        long ageMs = ha.ageOfLast(event ->
                event.kind().equals(HaFacts.Event.MAINTENANCE) && event.node().equals(node));
        boolean isKnown = ageMs != Long.MAX_VALUE
                && ha.state()
                        .node(node)
                        .filter(each -> each.is(NodeState.MAINTENANCE))
                        .isPresent();
        exam.report(
                        isKnown && ageMs >= MAINTENANCE_MS ? Severity.WARNING : Severity.NOTE,
                        ha.id(node),
                        ha.title(node) + " is in HA maintenance, so it takes over no service")
                .because(
                        isKnown
                                ? List.of("it entered maintenance " + TextFormatting.duration(ageMs) + " ago")
                                : List.of())
                .suggestFix(
                        "End the maintenance when the work on the node is done.",
                        new HaFixCommands(ha)
                                .change(
                                        FixTool.PROXMOX,
                                        "crm-command node-maintenance disable " + FixCommandBuilder.name(node))
                                .onlyIf(!ha.state().isDisarmed())
                                .losing("the services that have left the node move back, which restarts all but VMs"));
    }
}
