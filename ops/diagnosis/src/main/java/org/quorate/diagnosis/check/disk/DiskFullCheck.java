package org.quorate.diagnosis.check.disk;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DiskEffects;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports that a file system that the daemons need is full or nearly full. */
public final class DiskFullCheck extends HealthCheck {
    private static final long FULL_BYTES = 16L << 20;
    private static final long FULL_RUN_BYTES = 1L << 20;

    public DiskFullCheck() {
        super("QR-DISK-001", DoctorCheckStage.STANDSTILL, "A file system that the cluster needs is full", """
                corosync stores the ring id of each new membership, and exits if it cannot. pmxcfs refuses changes
                that it cannot store. Both need /dev/shm for each new client, so no tool can connect while that is
                full. The check also covers /run, /etc/corosync, /tmp and the log directory. It applies when less
                than 2 % and less than 256 MiB are free. Below 16 MiB it is a failure for the state directories and
                /dev/shm, and below 1 MiB for /run.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (List<DiskFacts> directories : DiskEffects.byMount(
                    node, disk -> !disk.readOnly() && (disk.isLowOnSpace() || refusesClients(node, disk)))) {
                DiskFacts disk = directories.getFirst();
                boolean isFull =
                        disk.freeBytes() < (disk.mount().equals(ServiceFacts.RUN) ? FULL_RUN_BYTES : FULL_BYTES)
                                || refusesClients(node, disk);
                boolean isFatal = (isFull && DiskEffects.isVital(node, disk)) || DiskEffects.hasFailedService(node);
                boolean isShared = disk.directory().equals(ServiceFacts.SHARED_MEMORY);
                FindingBuilder finding = exam.report(
                                isFatal ? Severity.FAILURE : Severity.WARNING,
                                node.id(),
                                (isShared || disk.mount().equals(ServiceFacts.RUN) ? "" : "the disk that holds ")
                                        + disk.directory() + " on " + node + " is " + (isFull ? "full" : "nearly full"))
                        .because(disk.mount() + " has " + (disk.freeBytes() >> 20) + " of " + (disk.totalBytes() >> 20)
                                + " MiB free");
                if (isShared) {
                    finding.because("corosync and pmxcfs need space there for each new client");
                }
                if (isFull) {
                    DiskEffects.explain(finding, node, directories);
                }
                finding.suggestFix(
                        (isShared
                                        ? "Free some space, but keep the qb-* files of running programs."
                                        : "Free some disk space.")
                                + " This command lists the largest files and directories.",
                        read("du -ahx " + TextFormatting.quoted(FixCommandBuilder.absolute(disk.mount()))
                                        + " | sort -h | tail -n 20")
                                .on(node.id()));
            }
        }
    }

    /** A small /dev/shm is too full for a client's buffers long before 98 % of it are used. */
    private static boolean refusesClients(RespondingNode node, DiskFacts disk) {
        return disk.directory().equals(ServiceFacts.SHARED_MEMORY)
                && disk.totalBytes() > 0
                && disk.freeBytes() < FULL_BYTES
                && node.facts().unknown().containsKey(NodeFacts.RING)
                && !node.facts().hasTimedOut(NodeFacts.RING);
    }
}
