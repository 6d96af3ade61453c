package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Adapter;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** The ring runs over a wireless interface. */
public final class Wireless extends Check {

    public Wireless() {
        super("QR-LINK-009", Stage.RISK, "The ring runs over a wireless interface", """
                Wireless networks pause for scans and lose packets in bursts.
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
                                .because(adapter.name() + " has its address")
                                .remedy(
                                        "Use a cable. Until then, switch its power saving off.",
                                        exam.commands()
                                                .on(
                                                        node.id(),
                                                        "iw dev " + Words.quoted(adapter.name())
                                                                + " set power_save off")));
            }
        }
    }
}
