package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a link whose network interface is down or has no carrier. */
public final class InterfaceDown extends Check {

    public InterfaceDown() {
        super("QR-LINK-001", Stage.NETWORK, "A link's interface is down or has no carrier", """
                The interface that has a node's address for a link is administratively down, or its cable, switch or
                switch port has failed.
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
                                                    + (adapter.up() ? " has no carrier" : " is administratively down")
                                                    + ", so link " + link + " is down")
                                    .because("the interface has the link address "
                                            + node.facts()
                                                    .addressOf(node.facts().nodeId(), link))
                                    .explains(Subject.link(node.id(), link));
                            if (adapter.up()) {
                                draft.remedy(
                                        "Check the cable and the switch port.",
                                        exam.commands().on(node.id(), "ip -s link show dev " + name));
                            } else {
                                draft.remedy(
                                        "Bring the interface up.",
                                        exam.commands().on(node.id(), "ip link set dev " + name + " up"));
                            }
                        });
            }
        }
    }
}
