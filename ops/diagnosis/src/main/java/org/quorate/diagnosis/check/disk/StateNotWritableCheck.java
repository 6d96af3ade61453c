package org.quorate.diagnosis.check.disk;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DiskEffects;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitCommands;
import org.quorate.diagnosis.finding.UnitFailure;

/** Reports a state directory that is missing or refuses writes, although its disk is writable and has room. */
public final class StateNotWritableCheck extends HealthCheck {

    public StateNotWritableCheck() {
        super("QR-DISK-005", DoctorCheckStage.STANDSTILL, "A state directory cannot be written", """
                The doctor writes a small file to the state directories of corosync and pmxcfs. That has failed, or
                root may not write a file there, or the directory of a running daemon is gone. The usual causes are
                the immutable flag, a quota, a security module and I/O errors. corosync exits at the next change of
                the membership, and pmxcfs cannot store changes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (DiskFacts disk : node.facts().disks()) {
                if (!disk.writeError().isEmpty() && !disk.isLowOnSpace() && !disk.isLowOnInodes()) {
                    String directory = TextFormatting.quoted(FixCommandBuilder.absolute(disk.directory()));
                    boolean isForbidden = disk.writeError().matches(".*(not permitted|denied|may not).*");
                    FindingBuilder finding = exam.report(
                                    Severity.FAILURE,
                                    node.id(),
                                    disk.directory() + " on " + node + " cannot be written")
                            .because(disk.writeError());
                    DiskEffects.explain(finding, node, List.of(disk));
                    finding.suggestFix(
                            isForbidden
                                    ? "Look for the immutable flag, which 'chattr -i' removes, and for wrong permissions. This command shows both."
                                    : "Check the disk and its quota. This command shows the kernel's last errors.",
                            read(isForbidden
                                            ? "lsattr -a " + directory + "; ls -la " + directory
                                            : "dmesg --level=err,warn | tail -n 20")
                                    .on(node.id()));
                }
            }
            ServiceFacts.of(node.facts()).missingDirectories().forEach((unit, directory) -> {
                if (node.facts().unit(unit).filter(SystemdUnitFacts::isActive).isPresent()
                        || UnitFailure.of(node, unit)
                                .filter(failure -> failure.says(Pattern.quote(directory)))
                                .isPresent()) {
                    reportMissing(exam, node, unit, directory);
                }
            });
        }
    }

    private static void reportMissing(DoctorCheckContext exam, RespondingNode node, String unit, String directory) {
        FindingBuilder finding = exam.report(
                        Severity.FAILURE, node.id(), "the state directory of " + unit + " on " + node + " is missing")
                .because(directory + " does not exist");
        if (node.facts().unit(unit).filter(SystemdUnitFacts::isActive).isEmpty()
                && unit.equals(SystemdUnitFacts.ENGINE)) {
            UnitCommands.explainDown(finding, node, unit);
        }
        if (unit.equals(SystemdUnitFacts.FILES)) {
            finding.suggestFix(
                    "The node's files now exist only in memory. Save them with 'quorate fs backup FILE' before pmxcfs stops, unless other nodes have them.");
        } else {
            finding.suggestFix(
                    "Create the directory, unless a disk should be mounted there.",
                    change("mkdir -p " + TextFormatting.quoted(FixCommandBuilder.absolute(directory)))
                            .on(node.id()));
        }
    }
}
