package org.quorate.diagnosis.check.time;

import java.util.Map;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Timeouts;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** The timeouts come near the watchdog. */
public final class NearWatchdog extends Check {

    public NearWatchdog() {
        super("QR-TIME-002", Stage.RISK, "The timeouts come near the watchdog", """
                After a failure no node has a ring for the token and the consensus timeout. Proxmox's HA resets a
                node after 60 seconds without one, so from 45 seconds on one failure can reset all nodes. With
                default timeouts that is so from 29 nodes on.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Ring ring = exam.cluster().mainRing().orElse(null);
        Timeouts timeouts = ring == null ? new Timeouts(0, 0, 0) : Timeouts.of(ring.settings());
        if (timeouts.failoverMs() >= Timeouts.WATCHDOG_LIMIT_MS) {
            boolean isArmed = exam.nodes().stream()
                    .anyMatch(node -> node.facts()
                            .unit("watchdog-mux")
                            .filter(Unit::isActive)
                            .isPresent());
            exam.report(
                            Severity.WARNING,
                            0,
                            "a new ring takes " + Words.duration(timeouts.failoverMs()) + ", near the watchdog's 60 s")
                    .because("token is " + timeouts.tokenMs() + " ms with " + timeouts.nodes() + " nodes, consensus "
                            + timeouts.consensusMs() + " ms")
                    .because(isArmed ? "watchdog-mux runs" : "no watchdog-mux runs now")
                    .because(exam.commands().obstaclesToSetTotem())
                    .remedy(
                            "Go back to the default, with 125 ms for each node.",
                            exam.commands().setTotem(Map.of("token", 3000L, "token_coefficient", 125L)));
        }
    }
}
