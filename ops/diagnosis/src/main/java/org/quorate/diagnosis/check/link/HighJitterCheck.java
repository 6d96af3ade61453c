package org.quorate.diagnosis.check.link;

import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkFault;

/** Reports a link whose round-trip time varies widely. */
public final class HighJitterCheck extends HealthCheck {
    private static final long LIMIT_US = 5000;

    public HighJitterCheck() {
        super("QR-LINK-008", DoctorCheckStage.SYMPTOM, "A link has high jitter", """
                The link's round-trip times vary by more than 5 ms (interquartile range). Other traffic probably
                fills its queues from time to time.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        LinkFault.ofEchoes(
                exam,
                Part.JITTER,
                HighJitterCheck::isJittery,
                pingResult -> "the median round trip is " + TextFormatting.micros(pingResult.medianUs())
                        + ", with a jitter of " + TextFormatting.micros(pingResult.spreadUs()),
                linkFault -> linkFault
                        .report(exam, "has high jitter")
                        .suggestFix(
                                "Find out what else uses that network. This command shows the interface's counters.",
                                linkFault.statisticsCommand(exam)));
    }

    static boolean isJittery(PingResult pingResult) {
        return pingResult.answered() >= 20 && pingResult.spreadUs() > LIMIT_US;
    }
}
