package org.quorate.diagnosis.check.time;

import java.util.Map;
import org.quorate.diagnosis.fact.FailoverTimeouts;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a token timeout that is too short for the size and the latency of the cluster. */
public final class ShortTokenTimeoutCheck extends HealthCheck {

    public ShortTokenTimeoutCheck() {
        super("QR-TIME-001", DoctorCheckStage.RISK, "The token timeout is too short", """
                The token timeout should tolerate a stall of one second plus four token rotations. A rotation is estimated as 10 ms per
                node plus the measured latency to the next node. With a shorter timeout, a brief load peak causes a membership change.
                The doctor never suggests more than 20 s, which is the most that a watchdog allows. The latency of a link that loses
                packets does not count, because that link needs a repair and not a longer timeout.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts ring = exam.cluster().mainRing().orElse(null);
        if (ring == null) {
            return;
        }
        FailoverTimeouts timeouts = FailoverTimeouts.of(ring.settings());
        long slowestUs = exam.nodes().stream()
                .flatMap(node -> node.facts().echoes().stream())
                .filter(ping -> !ping.isLossy())
                .mapToLong(PingResult::medianUs)
                .max()
                .orElse(0);
        long neededMs = FailoverTimeouts.neededTokenMs(timeouts.nodes(), slowestUs);
        if (timeouts.nodes() > 1 && timeouts.tokenMs() < Math.min(neededMs, FailoverTimeouts.LONGEST_TOKEN_MS)) {
            exam.report(
                            Severity.WARNING,
                            0,
                            "the token timeout of " + timeouts.tokenMs() + " ms is too short for this cluster")
                    .because(timeouts.nodes() + " nodes with round trips of " + TextFormatting.micros(slowestUs)
                            + " need " + neededMs + " ms")
                    .because(exam.commands().obstaclesToSetTotem())
                    .suggestFix(
                            "Raise the token timeout to the required value or to the default of 3000 ms, whichever is higher.",
                            exam.commands()
                                    .setTotem(Map.of(
                                            "token", Math.clamp(neededMs, 3000, FailoverTimeouts.LONGEST_TOKEN_MS)))
                                    .losing("some speed of failover, because a dead node is noticed later"));
        }
    }
}
