package org.quorate.diagnosis.check.fs;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.TreeMap;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports a cluster file system that is at or near one of its limits. */
public final class TreeLimitCheck extends HealthCheck {
    private static final long MAX_FILE_BYTES = 1 << 20;

    /** Programs replace a file by way of a temporary one, so they fail before the last entry is taken. */
    private static final long FEW_ENTRIES = 16;

    public TreeLimitCheck() {
        super("QR-FS-009", DoctorCheckStage.MACHINE, "/etc/pve is full", """
                /etc/pve holds at most 128 MiB in 262144 files and directories, and at most 1 MiB in one file. Beyond that, writes
                fail with ENOSPC or EFBIG on every node, however much room the disks have. The doctor warns from 90%. For the size of
                a single file it looks only at those that tend to grow, such as user.cfg and priv/authorized_keys.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        RespondingNode node = SharedTree.of(exam.cluster())
                .map(SharedTree::source)
                .orElse(exam.cluster().own());
        PmxcfsFacts tree = node.facts().tree();
        MountFacts view = tree == null ? null : tree.view();
        if (tree == null || view == null) {
            return;
        }
        String mount = TextFormatting.quoted(FixCommandBuilder.absolute(tree.mount()));
        MountFacts.Usage usage = view.usage();
        if (usage != null && isNear(usage.bytes(), usage.maxBytes())) {
            report(exam, usage.maxBytes() - usage.bytes() < MAX_FILE_BYTES, "size")
                    .because("it holds " + (usage.bytes() >> 20) + " of " + (usage.maxBytes() >> 20) + " MiB")
                    .suggestFix(
                            "Move what is not configuration out of it. This command lists the largest files.",
                            read("find " + mount + " -type f -printf '%s %p\\n' | sort -n | tail -n 20")
                                    .on(node.id()));
        }
        if (usage != null && isNear(usage.entries(), usage.maxEntries())) {
            report(exam, usage.maxEntries() - usage.entries() < FEW_ENTRIES, "number of files")
                    .because("it holds " + usage.entries() + " of " + usage.maxEntries() + " files and directories")
                    .suggestFix(
                            "Delete what is not needed. This command lists the directories with the most entries.",
                            read("find " + mount + " -printf '%h\\n' | sort | uniq -c | sort -n | tail")
                                    .on(node.id()));
        }
        new TreeMap<>(view.largeFiles()).forEach((file, bytes) -> {
            if (isNear(bytes, MAX_FILE_BYTES)) {
                exam.report(Severity.WARNING, 0, tree.mount() + '/' + file + " is near the size limit of a file")
                        .because("it has " + (bytes >> 10) + " of 1024 KiB, and a write beyond that fails")
                        .suggestFix("Remove duplicate and obsolete entries from the file.");
            }
        });
    }

    private static boolean isNear(long used, long limit) {
        return limit > 0 && used >= 0.9 * limit;
    }

    private static FindingBuilder report(DoctorCheckContext exam, boolean isFull, String limit) {
        return exam.report(
                isFull ? Severity.FAILURE : Severity.WARNING,
                0,
                isFull
                        ? "/etc/pve is full: it has reached its limit for the " + limit
                        : "/etc/pve is nearly full: it is near its limit for the " + limit);
    }
}
