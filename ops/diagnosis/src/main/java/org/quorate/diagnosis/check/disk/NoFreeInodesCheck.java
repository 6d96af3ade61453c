package org.quorate.diagnosis.check.disk;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DiskEffects;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a file system on which the daemons cannot create files, whatever space it has. */
public final class NoFreeInodesCheck extends HealthCheck {
    private static final int NEEDED = 4;

    public NoFreeInodesCheck() {
        super(
                "QR-DISK-004",
                DoctorCheckStage.STANDSTILL,
                "A file system that the cluster needs has no free inodes",
                """
                No file can be created, although 'df' shows free space. Programs report "No space left on device".
                The usual cause is a directory with very many small files. It is a warning when less than 2 % and
                fewer than 1000 inodes are free, and a failure below 4, except for /etc/corosync, /tmp and the log
                directory.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (List<DiskFacts> directories :
                    DiskEffects.byMount(node, disk -> disk.isLowOnInodes() && !disk.readOnly())) {
                DiskFacts disk = directories.getFirst();
                // Some file systems create inodes as they need them, and have none left only because they are full.
                if (disk.isLowOnSpace()) {
                    continue;
                }
                boolean isOut = disk.freeInodes() < NEEDED;
                boolean isFatal = (isOut && DiskEffects.isVital(node, disk)) || DiskEffects.hasFailedService(node);
                FindingBuilder finding = exam.report(
                                isFatal ? Severity.FAILURE : Severity.WARNING,
                                node.id(),
                                "the file system that holds " + disk.directory() + " on " + node + " has "
                                        + (isOut ? "no" : "few") + " free inodes")
                        .because(disk.mount() + " has " + disk.freeInodes() + " of " + disk.totalInodes()
                                + " inodes free, and " + (disk.freeBytes() >> 20) + " MiB");
                if (isOut) {
                    DiskEffects.explain(finding, node, directories);
                }
                finding.suggestFix(
                        "Delete files that are not needed. This command lists the directories with the most files.",
                        read("du --inodes -xS "
                                        + TextFormatting.quoted(FixCommandBuilder.absolute(disk.mount()))
                                        + " | sort -n | tail -n 20")
                                .on(node.id()));
            }
        }
    }
}
