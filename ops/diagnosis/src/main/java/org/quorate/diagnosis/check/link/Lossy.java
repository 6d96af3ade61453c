package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** Reports a link that loses packets. */
public final class Lossy extends Check {

    public Lossy() {
        super("QR-LINK-006", Stage.NETWORK, "A link loses packets", """
                At least 3 of 50 pings got no reply, while others did. corosync retransmits lost packets, which
                slows the cluster down. A firewall that rate-limits ICMP causes the same finding.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.ofEchoes(
                exam,
                Lossy::isLossy,
                echo -> (echo.sent() - echo.answered()) + " of " + echo.sent() + " pings were lost")) {
            trouble.report(exam, "loses packets")
                    .remedy(
                            "Look for a bad cable or an overloaded port. This command shows the interface's error counters.",
                            trouble.look(exam));
        }
    }

    static boolean isLossy(Echo echo) {
        return echo.answered() > 0 && echo.sent() - echo.answered() >= 3;
    }
}
