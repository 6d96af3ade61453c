package org.quorate.diagnosis.check.disk;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Reports that a disk that holds cluster state is slow. */
public final class DiskSlow extends Check {
    private static final long SLOW_MS = 1500;

    public DiskSlow() {
        super("QR-DISK-003", Stage.MACHINE, "The disk that holds the cluster state is slow", """
                The doctor writes a small file and syncs it to disk. corosync does the same for each new membership,
                so a disk that needs more than 1.5 s brings the token close to its timeout.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            node.facts().disks().stream()
                    .filter(disk -> disk.syncMs() >= SLOW_MS)
                    .findFirst()
                    .ifPresent(disk -> exam.reportCause(
                                    node, "the disk that holds " + disk.directory() + " on " + node + " is slow")
                            .because("writing and syncing 512 bytes took at least " + Words.duration(disk.syncMs()))
                            .remedy(
                                    "Reduce the load on the disk, or move the directory to another disk."
                                            + " This command lists the processes that are waiting for I/O.",
                                    exam.commands().on(node.id(), "ps -eo state,pid,wchan:30,args | grep ^D")));
        }
    }
}
