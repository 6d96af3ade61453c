package org.quorate.diagnosis.check.join;

import static org.quorate.diagnosis.finding.FixEffect.General.DISTURBS_CLUSTER;
import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_QUORUM;
import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a directory in /etc/pve/nodes that belongs to no node in the node list. */
public final class RemovedNodeDirectoryCheck extends HealthCheck {

    public RemovedNodeDirectoryCheck() {
        super("QR-JOIN-003", DoctorCheckStage.RISK, "The directory of a removed node still exists", """
                /etc/pve/nodes contains a directory for a node that is not in the node list. The Proxmox VE web
                interface shows it as a node with a question mark. Its guests cannot run until their configuration
                files are moved to another node.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        PmxcfsFacts pmxcfsFacts = exam.cluster().own().facts().tree();
        if (pmxcfsFacts == null
                || pmxcfsFacts.settings().nodes().isEmpty()
                || !exam.cluster().own().facts().isTreeWritable()
                || pmxcfsFacts.isLocal()) {
            return;
        }
        Set<String> listed = pmxcfsFacts.settings().nodes().stream()
                .map(CorosyncSettings.ConfiguredNode::name)
                .collect(Collectors.toSet());
        pmxcfsFacts.guests().forEach((name, guests) -> {
            if (!listed.contains(name) && !isInUse(exam, name)) {
                String directory = TextFormatting.quoted(pmxcfsFacts.mount() + "/nodes/" + name);
                FindingBuilder findingBuilder = exam.report(
                                Severity.WARNING, 0, name + " is not a cluster member, but its directory still exists")
                        .onlyWhenSettled()
                        .because(directory + " exists and contains " + TextFormatting.count(guests, "guest"));
                if (guests > 0) {
                    findingBuilder.suggestFix(
                            "Move the guests' configuration files to the directory of a member,"
                                    + " then remove the old directory. This command lists the files.",
                            read("find " + directory + " -name '*.conf'"));
                } else {
                    findingBuilder.suggestFix(
                            "Remove the directory. This command first saves a copy in /root.",
                            change("tar -czPf " + TextFormatting.quoted("/root/node-" + name + ".tar.gz") + ' '
                                            + directory)
                                    .then(change("rm -r " + directory, DISTURBS_CLUSTER, NEEDS_QUORUM))
                                    .noting("the directory can be unpacked from the copy"));
                }
            }
        });
    }

    /** Returns whether a machine that has answered goes by this name, because its host name is wrong or it was removed only now. */
    private static boolean isInUse(DoctorCheckContext exam, String name) {
        return exam.nodes().stream().anyMatch(node -> node.facts().host().equals(name));
    }
}
