package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Adapter;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports a link that runs over a wireless interface. */
public final class Wireless extends Check {

    public Wireless() {
        super("QR-LINK-009", Stage.RISK, "A link runs over a wireless interface", """
                Wireless networks pause for scans and lose packets in bursts, which can delay the token.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            for (int link : node.facts().settings().links()) {
                node.facts()
                        .adapter(link)
                        .filter(Adapter::wireless)
                        .ifPresent(adapter -> exam.report(
                                        Severity.WARNING, node.id(), "link " + link + " of " + node + " is wireless")
                                .because("the link's address is on the wireless interface " + adapter.name())
                                .remedy(
                                        "Use a cable. Until then, turn off power saving on the interface.",
                                        exam.commands()
                                                .on(
                                                        node.id(),
                                                        "iw dev " + Words.quoted(adapter.name())
                                                                + " set power_save off")));
            }
        }
    }
}
