package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** A link loses packets. */
public final class Lossy extends Check {

    public Lossy() {
        super("QR-LINK-006", Stage.NETWORK, "A link loses packets", """
                At least three of fifty echo requests got no answer, while others did. The ring sends lost packets
                again, and gets slower. A firewall that limits the rate of ICMP looks the same.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.ofEchoes(
                exam,
                Lossy::isLossy,
                echo -> (echo.sent() - echo.answered()) + " of " + echo.sent() + " echoes were lost")) {
            trouble.report(exam, "loses packets")
                    .remedy(
                            "Look for a bad cable or an overloaded port. This shows the interface's errors.",
                            trouble.look(exam));
        }
    }

    static boolean isLossy(Echo echo) {
        return echo.answered() > 0 && echo.sent() - echo.answered() >= 3;
    }
}
