package org.quorate.diagnosis.check.ha;

import java.util.List;
import java.util.function.Predicate;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaDeviceFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports fence devices that have failed to switch a lost node off, or have failed their test. */
public final class FailingFenceDeviceCheck extends HealthCheck {

    public FailingFenceDeviceCheck() {
        super("QR-HA-018", DoctorCheckStage.MACHINE, "A fence device fails to switch a node off", """
                The master needs the node's fence device to prove that the node is off, and the fence agent has failed. The master tries
                again every 15 seconds, and the finding quotes the agent. Usually the device cannot be reached, has lost power
                together with the node, or refuses the password. The suggested command asks the device for its status, and switches
                nothing. A device that has failed its periodic test is reported as a warning. The master uses a device only after
                it has reported its running node as on, and never one that only cuts storage, such as fence_scsi.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (HaClusterState.Node node : ha.state().nodes()) {
            if (node.fenceDeviceFails()) {
                report(
                        exam,
                        ha,
                        Severity.FAILURE,
                        node.name(),
                        "the fence device of " + ha.title(node.name()) + " does not switch it off");
            }
        }
        HaFacts facts = ha.source().facts().ha();
        if (facts != null && facts.devices() != null) {
            for (HaDeviceFacts.FenceFault fault : facts.devices().fenceFaults()) {
                report(
                        exam,
                        ha,
                        Severity.WARNING,
                        fault.node(),
                        "the fence device " + (fault.name().isEmpty() ? "" : fault.name() + ' ') + "of "
                                + ha.title(fault.node()) + ' ' + fault.fault()
                                + (fault.trusted() ? "" : ", so it is not used"));
            }
        }
    }

    private static void report(DoctorCheckContext exam, HaOverview ha, Severity severity, String node, String summary) {
        List<String> errors = errors(exam, ha, node);
        exam.report(severity, ha.id(node), summary)
                .because(
                        errors.isEmpty()
                                ? List.of("the journal of the master, "
                                        + ha.title(ha.state().master()) + ", has the agent's message")
                                : errors)
                .explains(AffectedComponent.Part.HA_FENCING.of(ha.id(node)))
                .suggestFix(
                        "Repair the device, or correct it with 'quorate ha-manager fence-device set'. This command tests it.",
                        new HaFixCommands(ha).query("fence-test " + FixCommandBuilder.name(node)));
    }

    /** Returns the last error of the node's devices. An earlier master may have recorded it. */
    private static List<String> errors(DoctorCheckContext exam, HaOverview ha, String node) {
        Predicate<HaFacts.Event> isError = event -> event.kind().equals(HaFacts.Event.FENCE_DEVICE_FAILED)
                && event.node().equals(node);
        long ageMs = ha.ageOfLast(isError);
        return exam.nodes().stream()
                .flatMap(master -> master.facts().haEvents().stream()
                        .filter(isError)
                        .filter(event -> master.facts().takenMs() - event.atMs() == ageMs)
                        .map(event ->
                                master.name() + " logged at " + exam.when(master, event.atMs()) + ": " + event.text()))
                .toList();
    }
}
