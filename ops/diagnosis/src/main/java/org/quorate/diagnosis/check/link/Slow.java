package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** Reports a link with high latency. */
public final class Slow extends Check {
    private static final long LIMIT_US = 5000;

    public Slow() {
        super("QR-LINK-007", Stage.NETWORK, "A link has high latency", """
                The link's round-trip time is above 5 ms, the maximum that Proxmox recommends. Every write to
                /etc/pve waits for a token rotation.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble :
                Trouble.ofEchoes(exam, Slow::isSlow, echo -> "a round trip takes " + Words.micros(echo.medianUs()))) {
            trouble.report(exam, "has high latency")
                    .remedy(
                            "Keep storage and backup traffic off the cluster network."
                                    + " If the latency is unavoidable, use the timeouts that this command recommends.",
                            exam.commands().quorate("config advise"));
        }
    }

    static boolean isSlow(Echo echo) {
        return echo.answered() >= 10 && echo.medianUs() > LIMIT_US;
    }
}
