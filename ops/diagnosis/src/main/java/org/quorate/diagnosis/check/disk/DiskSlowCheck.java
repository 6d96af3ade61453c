package org.quorate.diagnosis.check.disk;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a disk that hangs or is very slow now. */
public final class DiskSlowCheck extends HealthCheck {
    static final String ADVICE =
            "Check the kernel log, the disk's health and its load, and replace or relieve the disk."
                    + " The daemons recover by themselves when it responds.";

    private static final long SLOW_MS = 1500;
    private static final long HANGING_MS = 10_000;

    public DiskSlowCheck() {
        super("QR-DISK-003", DoctorCheckStage.STANDSTILL, "A disk of a node hangs or is slow", """
                The doctor has needed 1.5 s to write and sync a small file in a state directory, or one of Quorate's
                daemons has been waiting for a disk for 2 s. This is a failure if a daemon no longer works, or if the
                doctor's write has been waiting for 10 s. A longer token timeout does not help, and a daemon that is
                restarted would hang at its start.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        exam.nodes().stream().filter(node -> !evidence(node.facts()).isEmpty()).forEach(node -> report(exam, node));
    }

    static List<String> evidence(NodeFacts facts) {
        return Stream.concat(
                        facts.programs().stream()
                                .filter(each -> !each.diskStall().isEmpty() && !each.stopped())
                                .map(each -> each.name() + " reports: " + each.diskStall()),
                        facts.disks().stream()
                                .filter(disk -> disk.syncMs() >= SLOW_MS)
                                .map(disk -> "writing and syncing 512 bytes in " + disk.directory() + " took at least "
                                        + TextFormatting.duration(disk.syncMs())))
                .toList();
    }

    private static void report(DoctorCheckContext exam, RespondingNode node) {
        NodeFacts facts = node.facts();
        boolean blocksFiles = facts.program(ProcessFacts.FILES)
                .filter(files -> isMountSilent(facts) || (!files.diskStall().isEmpty() && facts.isPmxcfsOutOfGroup()))
                .isPresent();
        boolean blocksRing = facts.hasTimedOut(NodeFacts.RING) && exam.isOut(node.id());
        boolean isFailure =
                blocksFiles || blocksRing || facts.disks().stream().anyMatch(disk -> disk.syncMs() >= HANGING_MS);
        FindingBuilder finding = exam.report(
                        isFailure ? Severity.FAILURE : Severity.WARNING,
                        node.id(),
                        "a disk of " + node + " hangs or is slow")
                .because(evidence(facts));
        if (isFailure) {
            finding.explains(Part.DISK.of(node.id()));
        }
        if (blocksFiles) {
            finding.because(
                            facts.isPmxcfsOutOfGroup()
                                    ? "its pmxcfs is out of the group, so that it does not block the other nodes"
                                    : "/etc/pve does not respond there")
                    .explains(AffectedComponent.files(node.id()));
        }
        if (blocksRing) {
            finding.because("its corosync does not respond").explains(AffectedComponent.node(node.id()));
        }
        finding.suggestFix(
                ADVICE + " This command lists the threads that are waiting for I/O.",
                read("ps -eLo state,pid,wchan:30,comm | sed -n /^D/p").on(node.id()));
    }

    private static boolean isMountSilent(NodeFacts facts) {
        PmxcfsFacts tree = facts.tree();
        return tree == null ? facts.hasTimedOut(NodeFacts.TREE) : tree.state() == PmxcfsFacts.State.SILENT;
    }
}
