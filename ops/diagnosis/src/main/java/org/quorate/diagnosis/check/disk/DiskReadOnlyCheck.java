package org.quorate.diagnosis.check.disk;

import static org.quorate.diagnosis.finding.FixSteps.change;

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

/** Reports that a file system that the daemons write to is mounted read-only. */
public final class DiskReadOnlyCheck extends HealthCheck {

    public DiskReadOnlyCheck() {
        super("QR-DISK-002", DoctorCheckStage.STANDSTILL, "The disk that holds the cluster state is read-only", """
                corosync and pmxcfs fail at their next write. The kernel remounts a file system read-only after a
                disk error, so check the kernel log first. The check also covers /dev/shm and /run.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (List<DiskFacts> directories :
                    DiskEffects.byMount(node, disk -> disk.readOnly() && DiskEffects.isVital(node, disk))) {
                DiskFacts disk = directories.getFirst();
                FindingBuilder finding = exam.report(
                                Severity.FAILURE,
                                node.id(),
                                (node.facts().disks().contains(disk)
                                                ? "the disk that holds the cluster state"
                                                : disk.directory())
                                        + " on " + node + " is read-only")
                        .because(disk.mount() + " is mounted read-only");
                DiskEffects.explain(finding, node, directories);
                finding.suggestFix(
                        "If 'dmesg' on that node shows disk errors, replace the disk. Otherwise remount it read-write.",
                        change("mount -o remount,rw " + TextFormatting.quoted(FixCommandBuilder.absolute(disk.mount())))
                                .on(node.id())
                                .losing(
                                        "more of the file system's data, if the kernel has made it read-only because it is damaged"));
            }
        }
    }
}
