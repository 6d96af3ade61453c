package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkFault;
import org.quorate.diagnosis.finding.LinkPath;

/** Reports a link that loses packets. */
public final class PacketLossCheck extends HealthCheck {

    public PacketLossCheck() {
        super("QR-LINK-006", DoctorCheckStage.SYMPTOM, "A link loses packets", """
                At least 3 of 50 pings got no reply, while others did. corosync retransmits lost packets, which
                slows the cluster down. A firewall that rate-limits ICMP causes the same finding.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        LinkFault.ofEchoes(
                exam,
                Part.LOSS,
                PingResult::isLossy,
                pingResult ->
                        (pingResult.sent() - pingResult.answered()) + " of " + pingResult.sent() + " pings were lost",
                linkFault -> linkFault
                        .report(exam, "loses packets")
                        .because(linkFault.errorCounters(exam))
                        .suggestFix(
                                "Look for a bad cable or an overloaded port. This command shows the interface's error counters.",
                                linkFault.statisticsCommand(exam)));
    }

    static boolean isLossy(LinkPath path) {
        return path.from()
                .facts()
                .echo(path.to(), path.link())
                .filter(PingResult::isLossy)
                .isPresent();
    }
}
