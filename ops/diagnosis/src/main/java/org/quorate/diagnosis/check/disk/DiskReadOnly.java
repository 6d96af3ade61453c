package org.quorate.diagnosis.check.disk;

import org.quorate.diagnosis.fact.Disk;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Commands;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports that a disk that holds cluster state is mounted read-only. */
public final class DiskReadOnly extends Check {

    public DiskReadOnly() {
        super("QR-DISK-002", Stage.STANDSTILL, "The disk that holds the cluster state is read-only", """
                corosync and pmxcfs exit at their next write. The kernel remounts a file system read-only after a
                disk error, so check the kernel log first.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            node.facts().disks().stream()
                    .filter(Disk::readOnly)
                    .map(Disk::mount)
                    .distinct()
                    .forEach(mount -> exam.report(
                                    Severity.FAILURE,
                                    node.id(),
                                    "the disk that holds the cluster state on " + node + " is read-only")
                            .because(mount + " is mounted read-only")
                            .remedy(
                                    "If 'dmesg' on that node shows disk errors, replace the disk. Otherwise remount it read-write.",
                                    exam.commands()
                                            .on(
                                                    node.id(),
                                                    "mount -o remount,rw " + Words.quoted(Commands.absolute(mount)))));
        }
    }
}
