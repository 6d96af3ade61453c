package org.quorate.diagnosis.check.disk;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** The disk under the state is slow. */
public final class DiskSlow extends Check {
    private static final long SLOW_MS = 1500;

    public DiskSlow() {
        super("QR-DISK-003", Stage.MACHINE, "The disk under the state is slow", """
                The doctor writes a small file and waits for the disk. Each new ring waits in the same way, so a
                disk that takes more than a second and a half brings the token near its timeout.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            node.facts().disks().stream()
                    .filter(disk -> disk.syncMs() >= SLOW_MS)
                    .findFirst()
                    .ifPresent(disk -> exam.reportCause(
                                    node, "the disk under " + disk.directory() + " on " + node + " is slow")
                            .because("512 bytes took " + Words.duration(disk.syncMs()) + " or more to reach it")
                            .remedy(
                                    "Take the load off it, or move the state to another. This lists who waits for a disk.",
                                    exam.commands().on(node.id(), "ps -eo state,pid,wchan:30,args | grep ^D")));
        }
    }
}
