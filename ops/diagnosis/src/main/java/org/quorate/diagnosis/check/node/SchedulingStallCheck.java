package org.quorate.diagnosis.check.node;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.time.Duration;
import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports that corosync was not scheduled for a long time within the last hour. */
public final class SchedulingStallCheck extends HealthCheck {
    private static final Duration LATELY = Duration.ofHours(1);

    public SchedulingStallCheck() {
        super("QR-NODE-009", DoctorCheckStage.PAST, "corosync has stalled", """
                Within the last hour, corosync got no CPU time for most of a token timeout. The machine was
                overloaded or swapping or, if it is a VM, it was paused, migrated or snapshotted. A stall during which
                a disk is known to have hung is reported as QR-DISK-006 instead.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            RingFacts ring = node.facts().ring();
            List<RingFacts.Stall> stalls = ring == null
                    ? List.of()
                    : ring.stalls().stream()
                            .filter(stall -> node.facts().takenMs() - stall.atMs() < LATELY.toMillis())
                            .filter(stall -> !node.facts().hadHangingDisk(stall.atMs()))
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
                                .map(stall -> "for " + TextFormatting.duration(stall.lengthMs()) + " at "
                                        + exam.when(node, stall.atMs()))
                                .toList())
                        .suggestFix(
                                "Find out what was running at that time."
                                        + " Once the cause is fixed, this command clears the recorded stalls.",
                                (exam.cluster().localDirOption() == null
                                                ? change("corosync-cmapctl -m stats -s stats.clear.schedmiss u32 1")
                                                        .on(node.id())
                                                : exam.commands().restartCorosync(node))
                                        .losing("corosync's record of these stalls"));
            }
        }
    }
}
