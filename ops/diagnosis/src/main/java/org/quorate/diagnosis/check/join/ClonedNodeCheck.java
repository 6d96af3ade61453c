package org.quorate.diagnosis.check.join;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports two machines that have the identity of one. */
public final class ClonedNodeCheck extends HealthCheck {

    public ClonedNodeCheck() {
        super("QR-JOIN-007", DoctorCheckStage.IDENTITY, "A machine is a clone of another node", """
                Two different machines take themselves for the same node, so only one of them can be a member; or they have the same
                /etc/machine-id, from which systemd derives the MAC addresses of bridges and bonds, and the identity for DHCP. Both
                happen when a disk or a virtual machine is copied.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            for (RespondingNode original : exam.nodes()) {
                if (node.id() != original.id() && areTwoMachines(node, original)) {
                    compare(exam, node, original);
                }
            }
        }
    }

    /** One machine that answers at the addresses of two nodes is a fault of the network. */
    private static boolean areTwoMachines(RespondingNode one, RespondingNode other) {
        return !addresses(one).isEmpty()
                && !addresses(other).isEmpty()
                && !addresses(one).equals(addresses(other));
    }

    private static Set<String> addresses(RespondingNode node) {
        return node.facts().adapters().stream()
                .flatMap(adapter -> adapter.addresses().keySet().stream())
                .collect(Collectors.toSet());
    }

    private static void compare(DoctorCheckContext exam, RespondingNode node, RespondingNode original) {
        if (node.facts().nodeId() == original.id()
                && original.facts().nodeId() == original.id()
                && node.facts().host().equals(original.facts().host())) {
            FindingBuilder finding = exam.report(
                            Severity.FAILURE,
                            node.id(),
                            "the machine of " + node + " has the host name of " + original
                                    + ", and takes itself for that node")
                    .because("both machines call themselves " + node.facts().host()
                            + ", and corosync finds its entry in the node list by that name");
            Stream.of(
                            AffectedComponent.node(node.id()),
                            AffectedComponent.conf(node.id()),
                            AffectedComponent.files(node.id()),
                            AffectedComponent.port(node.id()),
                            AffectedComponent.unit(node.id(), SystemdUnitFacts.ENGINE))
                    .forEach(finding::explains);
            finding.suggestFix(
                    "Keep it from acting as " + original.name() + ". Then give it the host name " + node.name()
                            + " and restart it.",
                    Systemctl.STOP
                            .of(SystemdUnitFacts.ENGINE)
                            .on(node.id())
                            .losing(
                                    "that machine's part in the cluster; with active HA services, its watchdog resets it"));
        } else if (node.id() > original.id()
                && !machineId(node).isEmpty()
                && machineId(node).equals(machineId(original))
                && exam.nodes().stream()
                        .noneMatch(first ->
                                first.id() < original.id() && machineId(first).equals(machineId(node)))) {
            exam.report(Severity.WARNING, node.id(), node + " has the same machine id as " + original)
                    .because("/etc/machine-id is equal, so their bridges and bonds can get the same MAC address")
                    .suggestFix(
                            "Give the clone a new id. It takes effect at its next boot.",
                            change(
                                            "systemd-id128 new >/etc/machine-id.new && mv -b /etc/machine-id.new /etc/machine-id")
                                    .on(node.id())
                                    .losing(
                                            "at the next boot, the MAC addresses and DHCP leases that were derived from the old id"));
        }
    }

    private static String machineId(RespondingNode node) {
        IdentityFacts identity = node.facts().identity();
        return identity == null ? "" : identity.machineId();
    }
}
