package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** A link's delay jumps. */
public final class Jittery extends Check {
    private static final long LIMIT_US = 5000;

    public Jittery() {
        super("QR-LINK-008", Stage.NETWORK, "A link's delay jumps", """
                The middle half of its round trips is spread over more than 5 ms. Something fills its queues now and
                then.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.ofEchoes(
                exam,
                Jittery::isJittery,
                echo -> "round trips of " + Words.micros(echo.medianUs()) + " spread over "
                        + Words.micros(echo.spreadUs()))) {
            trouble.report(exam, "has a delay that jumps")
                    .remedy(
                            "Find what else uses that network. This shows the interface's counters.",
                            trouble.look(exam));
        }
    }

    static boolean isJittery(Echo echo) {
        return echo.answered() >= 20 && echo.spreadUs() > LIMIT_US;
    }
}
