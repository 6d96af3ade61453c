package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** Reports a link whose round-trip time varies widely. */
public final class Jittery extends Check {
    private static final long LIMIT_US = 5000;

    public Jittery() {
        super("QR-LINK-008", Stage.NETWORK, "A link has high jitter", """
                The link's round-trip times vary by more than 5 ms (interquartile range). Other traffic probably
                fills its queues from time to time.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.ofEchoes(
                exam,
                Jittery::isJittery,
                echo -> "the median round trip is " + Words.micros(echo.medianUs()) + ", with a jitter of "
                        + Words.micros(echo.spreadUs()))) {
            trouble.report(exam, "has high jitter")
                    .remedy(
                            "Find out what else uses that network. This command shows the interface's counters.",
                            trouble.look(exam));
        }
    }

    static boolean isJittery(Echo echo) {
        return echo.answered() >= 20 && echo.spreadUs() > LIMIT_US;
    }
}
