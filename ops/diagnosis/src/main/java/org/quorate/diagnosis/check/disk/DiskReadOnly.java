package org.quorate.diagnosis.check.disk;

import org.quorate.diagnosis.fact.Disk;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Commands;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** The disk under the state is read-only. */
public final class DiskReadOnly extends Check {

    public DiskReadOnly() {
        super("QR-DISK-002", Stage.STANDSTILL, "The disk under the state is read-only", """
                The engine and the file system end at their next write. The kernel makes a file system read-only
                after an error of its disk: look at its log first.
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
                                    "the disk under the cluster's state on " + node + " is read-only")
                            .because(mount + " is mounted read-only")
                            .remedy(
                                    "If 'dmesg' shows no error of the disk there, make it writable. Else replace the disk.",
                                    exam.commands()
                                            .on(
                                                    node.id(),
                                                    "mount -o remount,rw " + Words.quoted(Commands.absolute(mount)))));
        }
    }
}
