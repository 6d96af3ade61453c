package org.quorate.diagnosis.check.link;

import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** A node does not have its address. */
public final class AddressMissing extends Check {

    public AddressMissing() {
        super("QR-LINK-002", Stage.NETWORK, "A node does not have its address", """
                No interface of the machine has the address that the node list gives it on a link. The engine does
                not complain of that. Often the address came from DHCP, or was not written into the network's
                configuration.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            NodeFacts facts = node.facts();
            for (int link : facts.adapters().isEmpty() || exam.isExplained(Subject.conf(node.id()))
                    ? List.<Integer>of()
                    : facts.settings().links()) {
                String address = facts.addressOf(facts.nodeId(), link);
                if (!address.isEmpty()
                        && !address.startsWith("127.")
                        && facts.adapter(link).isEmpty()) {
                    Draft draft = exam.reportCause(node, node + " does not have its address on link " + link)
                            .because("no interface there has " + address)
                            .explains(Subject.link(node.id(), link));
                    assignment(exam, node, link, address)
                            .ifPresentOrElse(
                                    command -> draft.remedy(
                                            "Give it to the interface that the other nodes use, and write it into the network's configuration.",
                                            exam.commands().on(node.id(), command)),
                                    () -> draft.remedy(
                                            "Give it to the interface in that network. This lists them.",
                                            exam.commands().on(node.id(), "ip -brief address")));
                }
            }
        }
    }

    /** If the node has an interface of the name that another has on this link. */
    private static Optional<String> assignment(Examination exam, Node node, int link, String address) {
        return exam.nodes().stream()
                .flatMap(other -> other.facts().adapter(link).stream()
                        .filter(theirs -> node.facts().adapters().stream()
                                .anyMatch(own -> own.name().equals(theirs.name())))
                        .map(theirs -> "ip address add local "
                                + Words.quoted(address
                                        + '/'
                                        + theirs.addresses()
                                                .get(other.facts()
                                                        .addressOf(other.facts().nodeId(), link)))
                                + " dev " + Words.quoted(theirs.name())))
                .findFirst();
    }
}
