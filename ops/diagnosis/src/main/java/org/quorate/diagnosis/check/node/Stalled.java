package org.quorate.diagnosis.check.node;

import java.time.Duration;
import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports that corosync was not scheduled for a long time within the last hour. */
public final class Stalled extends Check {
    private static final Duration LATELY = Duration.ofHours(1);

    public Stalled() {
        super("QR-NODE-009", Stage.PAST, "corosync has stalled", """
                Within the last hour, corosync got no CPU time for most of a token timeout. The machine was
                overloaded or swapping or, if it is a VM, it was paused, migrated or snapshotted.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Ring ring = node.facts().ring();
            List<Ring.Stall> stalls = ring == null
                    ? List.of()
                    : ring.stalls().stream()
                            .filter(stall -> node.facts().takenMs() - stall.atMs() < LATELY.toMillis())
                            .toList();
            if (!stalls.isEmpty()) {
                exam.report(
                                Severity.WARNING,
                                node.id(),
                                "corosync on " + node + " has stalled "
                                        + (stalls.size() == 1 ? "once" : stalls.size() + " times")
                                        + " in the last hour")
                        .because(stalls.stream()
                                .limit(3)
                                .map(stall -> "for " + Words.duration(stall.lengthMs()) + " at "
                                        + exam.when(node, stall.atMs()))
                                .toList())
                        .remedy(
                                "Find out what was running at that time."
                                        + " Once the cause is fixed, this command clears the recorded stalls.",
                                exam.commands()
                                        .on(
                                                node.id(),
                                                exam.cluster().practice() == null
                                                        ? "corosync-cmapctl -m stats -s stats.clear.schedmiss u32 1"
                                                        : exam.commands().engine("restart", node)));
            }
        }
    }
}
