package org.quorate.diagnosis.check.disk;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.time.Duration;
import java.util.Comparator;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a disk that has hung within the last hour, and responds again. */
public final class PastDiskHangCheck extends HealthCheck {
    private static final Duration LATELY = Duration.ofHours(1);

    public PastDiskHangCheck() {
        super("QR-DISK-006", DoctorCheckStage.MACHINE, "A disk of a node has hung", """
                Within the last hour, one of Quorate's daemons has waited at least 5 s for a disk, or a disk has held up
                the ring. That explains an eviction of the node or of its pmxcfs at the same time. If the node was short
                of memory, the disk may be that of its swap space.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            node.facts().events().stream()
                    .filter(event -> event.isDiskHang() && node.facts().takenMs() - event.atMs() < LATELY.toMillis())
                    .max(Comparator.comparingLong(LoggedEvent::atMs))
                    .filter(_ -> DiskSlowCheck.evidence(node.facts()).isEmpty())
                    .ifPresent(last -> exam.report(
                                    Severity.WARNING,
                                    node.id(),
                                    "a disk of " + node + " has hung for " + TextFormatting.duration(last.amount()))
                            .because("at " + exam.when(node, last.atMs()) + " the node logged: " + last.text())
                            .suggestFix(
                                    DiskSlowCheck.ADVICE + " This command shows the kernel's warnings.",
                                    read("journalctl --no-pager -k -p warning --since=-2h")
                                            .on(node.id())));
        }
    }
}
