package org.quorate.diagnosis.check.time;

import java.util.Map;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Timeouts;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports a token timeout that is too short for the size and the latency of the cluster. */
public final class ShortToken extends Check {

    public ShortToken() {
        super("QR-TIME-001", Stage.RISK, "The token timeout is too short", """
                The token timeout should tolerate a stall of one second plus four token rotations. A rotation is
                estimated as 10 ms per node plus the measured latency to the next node. With a shorter timeout, a
                brief load peak causes a membership change.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Ring ring = exam.cluster().mainRing().orElse(null);
        if (ring == null) {
            return;
        }
        Timeouts timeouts = Timeouts.of(ring.settings());
        long slowestUs = exam.nodes().stream()
                .flatMap(node -> node.facts().echoes().stream())
                .mapToLong(Echo::medianUs)
                .max()
                .orElse(0);
        long neededMs = Timeouts.neededTokenMs(timeouts.nodes(), slowestUs);
        if (timeouts.nodes() > 1 && timeouts.tokenMs() < neededMs) {
            exam.report(
                            Severity.WARNING,
                            0,
                            "the token timeout of " + timeouts.tokenMs() + " ms is too short for this cluster")
                    .because(timeouts.nodes() + " nodes with round trips of " + Words.micros(slowestUs) + " need "
                            + neededMs + " ms")
                    .because(exam.commands().obstaclesToSetTotem())
                    .remedy(
                            "Raise the token timeout to the required value or to the default of 3000 ms, whichever is higher.",
                            exam.commands().setTotem(Map.of("token", Math.max(3000, neededMs))));
        }
    }
}
