package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaLeaseFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports virtual machines that nothing but their watchdog fences, which a pause would stop. */
public final class VirtualMachineFencingCheck extends HealthCheck {
    public VirtualMachineFencingCheck() {
        super("QR-HA-013", DoctorCheckStage.RISK, "HA has no proof that a virtual machine is off", """
                A hypervisor that pauses a virtual machine stops its clock and its watchdog too. If the machine continued after its
                services were recovered, they would run twice. So the services of a virtual machine without a fence device wait for
                'ha-manager confirm-off'; that is a warning. Give each machine a fence device, or set lease-in-vms if they are never
                paused; that setting is a note. So is a fence agent that is not known to tell a suspended machine from one that is off.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        HaFacts facts = ha.source().facts().ha();
        if (facts != null
                && facts.devices() != null
                && !facts.devices().unprovableOff().isEmpty()) {
            exam.report(Severity.NOTE, 0, "a fence agent cannot prove that a node is off already")
                    .because("it may say the same of a suspended machine, for "
                            + TextFormatting.all(facts.devices().unprovableOff()))
                    .suggestFix(
                            "If such a machine is powered off by other means and HA waits for proof, check that it has no saved state, and run 'quorate ha-manager confirm-off NODE'.");
        }
        HaLeaseFacts leases = ha.state().leases();
        if (leases == null) {
            return;
        }
        // With two_node no watchdog is trusted, and QR-HA-008 asks for the fence devices.
        List<HaClusterState.Node> machines = ha.membersWithGuard(guard -> guard.virtualMachine() && !leases.twoNode());
        List<String> unfenced = machines.stream()
                .filter(node -> !node.hasGuard(HaGuardFacts::fenceDevice))
                .map(node -> ha.title(node.name()))
                .toList();
        String advice = "Give each virtual machine a fence device with 'quorate ha-manager fence-device set NODE'";
        if (leases.inVirtualMachines() && !machines.isEmpty()) {
            List<String> trusted =
                    machines.stream().map(node -> ha.title(node.name())).toList();
            exam.report(Severity.NOTE, 0, "HA services can run twice if a virtual machine is paused")
                    .because("lease-in-vms is set, and applies to " + TextFormatting.all(trusted))
                    .because("a pause of " + leases.failoverSeconds()
                            + " s, as for a snapshot, is enough to have the services recovered")
                    .suggestFix(advice + ", and then run 'quorate ha-manager options --lease-in-vms 0'.");
        } else if (!unfenced.isEmpty() && ha.state().nodes().size() > 1) {
            exam.report(
                            Severity.WARNING,
                            0,
                            "HA does not recover the services of a virtual machine without a fence device")
                    .because("without a fence device: " + TextFormatting.all(unfenced))
                    .because("such a machine may only be paused, so its services wait for 'ha-manager confirm-off'")
                    .suggestFix(
                            advice
                                    + ". If the machines are never paused, run 'quorate ha-manager options --lease-in-vms 1' instead.");
        }
    }
}
