package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** An interface under the ring is off or has no carrier. */
public final class InterfaceDown extends Check {

    public InterfaceDown() {
        super("QR-LINK-001", Stage.NETWORK, "An interface under the ring is off or has no carrier", """
                The interface with a node's address on a link is switched off, or its cable, its switch or the port
                there is dead.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            for (int link : node.facts().settings().links()) {
                node.facts()
                        .adapter(link)
                        .filter(each -> !each.up() || !each.carrier())
                        .ifPresent(adapter -> {
                            String name = Words.quoted(adapter.name());
                            Draft draft = exam.reportCause(
                                            node,
                                            adapter.name() + " on " + node
                                                    + (adapter.up() ? " has no carrier" : " is switched off")
                                                    + ", so its link " + link + " is down")
                                    .because("it has the address "
                                            + node.facts()
                                                    .addressOf(node.facts().nodeId(), link))
                                    .explains(Subject.link(node.id(), link));
                            if (adapter.up()) {
                                draft.remedy(
                                        "Look at its cable, and at the port of the switch.",
                                        exam.commands().on(node.id(), "ip -s link show dev " + name));
                            } else {
                                draft.remedy(
                                        "Switch it on.",
                                        exam.commands().on(node.id(), "ip link set dev " + name + " up"));
                            }
                        });
            }
        }
    }
}
