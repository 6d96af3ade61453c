package org.quorate.diagnosis.check.conf;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;

/** Reports wrong owners, modes and attributes of the files that the cluster's services keep. */
public final class StateFilePermissionsCheck extends HealthCheck {

    public StateFilePermissionsCheck() {
        super("QR-CONF-026", DoctorCheckStage.CONFIGURATION, "A key or state file has wrong permissions", """
                The authkey and config.db hold secrets that give control of the whole cluster, so only root may read them. Only root
                may write these files, corosync.conf and the state directories, and root must be able to: corosync exits if it cannot
                store its ring id, and pmxcfs refuses changes. A recursive chmod or chown, a restore from an archive, and chattr +i
                are the usual causes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            IdentityFacts identity = node.facts().identity();
            ConfigFileFacts conf = node.facts().conf();
            List<IdentityFacts.FileFault> faults = identity == null
                    ? List.of()
                    : identity.faults().stream()
                            .filter(fault -> !remedy(fault).isEmpty())
                            .filter(fault -> fault.kind() != IdentityFacts.Kind.IMMUTABLE
                                    || conf == null
                                    || !conf.file().startsWith(fault.path()))
                            .toList();
            if (!faults.isEmpty()) {
                report(exam, node, faults);
            }
        }
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, List<IdentityFacts.FileFault> faults) {

        boolean blocks = faults.stream()
                .anyMatch(fault -> fault.kind() == IdentityFacts.Kind.IMMUTABLE
                        || fault.kind() == IdentityFacts.Kind.FOREIGN_OWNER);
        boolean isDown = blocks
                && ((node.facts().conf() != null && MissingFacts.isCorosyncDown(node))
                        || (node.facts().tree() != null && !node.facts().isTreeWritable()));
        boolean isExposed = faults.stream().anyMatch(fault -> fault.kind() == IdentityFacts.Kind.READABLE_BY_OTHERS);
        exam.report(
                        isDown ? Severity.FAILURE : Severity.WARNING,
                        node.id(),
                        faults.getFirst().path() + " on " + node + " has wrong permissions")
                .because(faults.stream()
                        .map(IdentityFacts.FileFault::evidence)
                        .distinct()
                        .toList())
                .suggestFix(
                        "Give the files back to root alone."
                                + (isExposed ? " If a user whom you do not trust may have read a key, rotate it." : ""),
                        change(faults.stream()
                                        // Nothing else can be changed while a file is immutable.
                                        .sorted(Comparator.comparing(
                                                fault -> fault.kind() != IdentityFacts.Kind.IMMUTABLE))
                                        .map(fault -> remedy(fault)
                                                + ' '
                                                + TextFormatting.quoted(FixCommandBuilder.absolute(fault.path())))
                                        .collect(Collectors.joining(" && ")))
                                .on(node.id())
                                .losing("the access of other users to these files"));
    }

    private static String remedy(IdentityFacts.FileFault fault) {
        IdentityFacts.Kind kind = fault.kind();
        return kind == null
                ? ""
                : switch (kind) {
                    case READABLE_BY_OTHERS -> "chmod go-rwx";
                    case WRITABLE_BY_OTHERS -> "chmod go-w";
                    case FOREIGN_OWNER -> "chown root";
                    case IMMUTABLE -> "chattr -i -a";
                    case DAMAGED_RING_ID -> "";
                };
    }
}
