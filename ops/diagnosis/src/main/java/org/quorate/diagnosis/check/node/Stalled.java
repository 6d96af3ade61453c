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

/** An engine has stood still. */
public final class Stalled extends Check {
    private static final Duration LATELY = Duration.ofHours(1);

    public Stalled() {
        super("QR-NODE-009", Stage.PAST, "An engine has stood still", """
                Within the last hour it got no processor for most of a token timeout. The machine was overloaded or
                swapping, or as a virtual machine it was paused, moved or snapshotted.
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
                                "the engine of " + node + " has stood still "
                                        + (stalls.size() == 1 ? "once" : stalls.size() + " times")
                                        + " in the last hour")
                        .because(stalls.stream()
                                .limit(3)
                                .map(stall -> "for " + Words.duration(stall.lengthMs()) + " at "
                                        + exam.when(node, stall.atMs()))
                                .toList())
                        .remedy(
                                "Find what ran then. When that is mended, this forgets the stalls.",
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
