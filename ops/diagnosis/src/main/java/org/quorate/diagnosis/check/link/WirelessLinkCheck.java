package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;

import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a link that runs over a wireless interface. */
public final class WirelessLinkCheck extends HealthCheck {

    public WirelessLinkCheck() {
        super("QR-LINK-009", DoctorCheckStage.RISK, "A link runs over a wireless interface", """
                Wireless networks pause for scans and lose packets in bursts, which can delay the token.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (int link : node.facts().settings().links()) {
                node.facts()
                        .adapter(link)
                        .filter(InterfaceFacts::wireless)
                        .ifPresent(interfaceFacts -> exam.report(
                                        Severity.WARNING, node.id(), "link " + link + " of " + node + " is wireless")
                                .because("the link's address is on the wireless interface " + interfaceFacts.name())
                                .suggestFix(
                                        "Use a cable. Until then, turn off power saving on the interface; the command needs the package iw.",
                                        change("iw dev " + TextFormatting.quoted(interfaceFacts.name())
                                                        + " set power_save off")
                                                .on(node.id())));
            }
        }
    }
}
