package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** A link is slow. */
public final class Slow extends Check {
    private static final long LIMIT_US = 5000;

    public Slow() {
        super("QR-LINK-007", Stage.NETWORK, "A link is slow", """
                Its round trip takes more than 5 ms, the most that Proxmox advises. Every write to /etc/pve waits
                for the token to go round.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble :
                Trouble.ofEchoes(exam, Slow::isSlow, echo -> "a round trip takes " + Words.micros(echo.medianUs()))) {
            trouble.report(exam, "is slow")
                    .remedy(
                            "Keep storage and backups off the ring's network. If it has to be so, fit the timeouts to it.",
                            exam.commands().quorate("config advise"));
        }
    }

    static boolean isSlow(Echo echo) {
        return echo.answered() >= 10 && echo.medianUs() > LIMIT_US;
    }
}
