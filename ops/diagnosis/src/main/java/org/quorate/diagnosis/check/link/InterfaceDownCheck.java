package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkPath;

/** Reports a link whose network interface is down or has no carrier. */
public final class InterfaceDownCheck extends HealthCheck {

    public InterfaceDownCheck() {
        super("QR-LINK-001", DoctorCheckStage.NETWORK, "A link's interface is down or has no carrier", """
                The interface that has a node's address for a link is administratively down, or its cable, switch or
                switch port has failed. For a bridge, a bond or a VLAN interface, the devices below it count: a bridge
                with guests keeps its carrier when its only cable is pulled.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (int link : node.facts().settings().links()) {
                node.facts().adapter(link).ifPresent(adapter -> examine(exam, node, link, adapter));
            }
        }
    }

    private static void examine(DoctorCheckContext exam, RespondingNode node, int link, InterfaceFacts adapter) {
        List<LinkPath> paths = LinkPath.of(exam, node, link);
        List<Device> stack = NetworkFacts.of(node.facts()).stack(adapter.name());
        boolean isDead = paths.stream().allMatch(path -> path.isBroken() && !path.pingWorks());
        List<Device> ports =
                stack.stream().skip(1).filter(each -> each.lower().isEmpty()).toList();
        // A port that is up is the better suspect, because a spare port may have been left down on purpose.
        Device culprit = stack.stream()
                .skip(1)
                .filter(each -> !each.lower().isEmpty() && !each.up())
                .findFirst()
                .or(() -> ports.stream().noneMatch(InterfaceDownCheck::forwards)
                        ? ports.stream().max(Comparator.comparing(Device::up))
                        : Optional.empty())
                .orElse(null);
        String address =
                " has the link address " + node.facts().addressOf(node.facts().nodeId(), link);
        if (adapter.up() && culprit != null && (isDead || !adapter.carrier())) {
            report(
                    exam,
                    node,
                    link,
                    culprit.name(),
                    culprit.up(),
                    culprit.carrier() ? culprit.portState() : "",
                    culprit.name() + " is below " + adapter.name() + ", which" + address);
        } else if (adapter.up()
                && !paths.isEmpty()
                && isDead
                && stack.stream().anyMatch(InterfaceDownCheck::lacksPorts)
                && ports.stream().allMatch(InterfaceDownCheck::lacksPorts)) {
            Device empty = stack.getLast();
            LinkCause.report(
                            exam,
                            node,
                            link,
                            "the " + empty.kind() + ' ' + empty.name() + " on " + node
                                    + " has no port to the network, so link " + link + " is down")
                    .because(adapter.name() + address)
                    .suggestFix(
                            "Compare the ports in /etc/network/interfaces with the interfaces that this command lists."
                                    + " A new kernel or new hardware can change their names.",
                            read("ip -brief link").on(node.id()));
        } else if (!adapter.up() || !adapter.carrier()) {
            report(exam, node, link, adapter.name(), adapter.up(), "", "the interface" + address);
        } else {
            reportMeshInterfaces(exam, node, paths, adapter);
        }
    }

    /** In a routed mesh, each other node is reached through an interface of its own. */
    private static void reportMeshInterfaces(
            DoctorCheckContext exam, RespondingNode node, List<LinkPath> paths, InterfaceFacts adapter) {
        for (LinkPath path : paths) {
            path.stack().stream()
                    .limit(1)
                    .filter(top -> !top.name().equals(adapter.name()) && !top.carrier() && path.isBroken())
                    .forEach(top -> LinkCause.report(
                                    exam,
                                    node,
                                    List.of(path),
                                    top.name() + " on " + node + " has no carrier, so link " + path.link() + " to "
                                            + exam.cluster().title(path.to()) + " is down")
                            .because("the route to " + path.destination() + " uses that interface")
                            .suggestFix("Check the cable, and the interface at its other end."));
        }
    }

    private static boolean lacksPorts(Device device) {
        return List.of("bridge", "bond").contains(device.kind())
                && device.lower().isEmpty();
    }

    private static boolean forwards(Device port) {
        return lacksPorts(port)
                || (port.up() && port.carrier() && List.of("", "forwarding").contains(port.portState()));
    }

    /** @param portState the state in which the bridge keeps a port that has a carrier; otherwise empty */
    private static void report(
            DoctorCheckContext exam,
            RespondingNode node,
            int link,
            String device,
            boolean isUp,
            String portState,
            String evidence) {
        String name = TextFormatting.quoted(device);
        String state = !isUp
                ? " is administratively down"
                : portState.isEmpty() ? " has no carrier" : " is a bridge port in the state " + portState;
        FindingBuilder finding = LinkCause.report(
                        exam, node, link, device + " on " + node + state + ", so link " + link + " is down")
                .because(evidence);
        if (!isUp) {
            finding.suggestFix(
                    "Bring the interface up.",
                    change("ip link set dev " + name + " up").on(node.id()));
        } else if (portState.isEmpty()) {
            finding.suggestFix(
                    "Check the cable and the switch port.",
                    read("ip -s link show dev " + name).on(node.id()));
        } else {
            finding.suggestFix(
                    "The bridge forwards nothing through this port. Look for a loop that makes the spanning tree block it.",
                    read("bridge -d link show dev " + name).on(node.id()));
        }
    }
}
