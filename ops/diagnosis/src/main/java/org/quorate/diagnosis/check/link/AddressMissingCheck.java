package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;

/** Reports a node on which no interface has the address that the node list gives it. */
public final class AddressMissingCheck extends HealthCheck {

    public AddressMissingCheck() {
        super("QR-LINK-002", DoctorCheckStage.NETWORK, "A node's link address is missing", """
                No interface on the machine has the address that the node list gives it for a link. corosync does
                not report this. Often the address came from DHCP, or was never added to the persistent network
                configuration. If the whole cluster has moved to another subnet, use 'pvecm address renumber'.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            NodeFacts facts = node.facts();
            for (int link : facts.adapters().isEmpty()
                    ? List.<Integer>of()
                    : facts.settings().links()) {
                String address = facts.addressOf(facts.nodeId(), link);
                if (!address.isEmpty()
                        && !address.startsWith("127.")
                        && facts.adapter(link).isEmpty()) {
                    FindingBuilder findingBuilder = LinkCause.report(
                                    exam, node, link, node + " is missing its address for link " + link)
                            .about(Part.ADDRESS.of(node.id()))
                            .because("no interface on that node has the address " + address);
                    suggestFix(exam, node, link, address, findingBuilder);
                }
            }
        }
    }

    /** Suggests assigning the address, if the node has an interface with the name of the one that another node uses for this link. */
    private static void suggestFix(
            DoctorCheckContext exam, RespondingNode node, int link, String address, FindingBuilder finding) {
        for (RespondingNode other : exam.nodes()) {
            InterfaceFacts theirs = other.facts().adapter(link).orElse(null);
            for (InterfaceFacts own : node.facts().adapters()) {
                if (theirs != null && own.name().equals(theirs.name())) {
                    Integer prefix = theirs.addresses()
                            .get(other.facts().addressOf(other.facts().nodeId(), link));
                    String device = TextFormatting.quoted(own.name());
                    String command =
                            "ip address add local " + TextFormatting.quoted(address + '/' + prefix) + " dev " + device;
                    if (!own.up()) {
                        finding.because(own.name()
                                + ", which the other nodes use for this link, is down or has no address at all");
                        command = "ip link set dev " + device + " up && " + command;
                    }
                    finding.suggestFix(
                            "Assign the address to the interface that the other nodes use,"
                                    + " and add it to the persistent network configuration.",
                            change(command)
                                    .on(node.id())
                                    .losing("connections to another machine, if one has taken this address"));
                    return;
                }
            }
        }
        // No node is known to be in that network any more, so it may be the node list that is out of date.
        String assign = "Assign the address to the interface in that network.";
        String renumber = "If the cluster has moved to another subnet, run 'pvecm address renumber " + address
                + "=NEW ...' on every node, with a pair for each address that has changed.";
        Optional<String> moved = unlistedAddressOfName(node.facts());
        moved.ifPresent(now -> finding.because("its host name resolves to " + now + ", which it has"));
        finding.suggestFix(
                (moved.isPresent() ? renumber + " Otherwise, assign the old address again." : assign + ' ' + renumber)
                        + " This command lists the interfaces.",
                read("ip -brief address").on(node.id()));
    }

    private static Optional<String> unlistedAddressOfName(NodeFacts facts) {
        return Stream.ofNullable(facts.identity())
                .flatMap(identity -> identity.addresses().stream())
                .filter(address -> facts.adapters().stream()
                        .anyMatch(each -> each.addresses().containsKey(address)))
                .filter(address -> facts.settings().nodes().stream()
                        .noneMatch(each -> each.addresses().containsValue(address)))
                .findFirst();
    }
}
