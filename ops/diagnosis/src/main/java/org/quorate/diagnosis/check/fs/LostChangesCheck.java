package org.quorate.diagnosis.check.fs;

import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a node that lost changes at a merge, until the copy that it kept is discarded. */
public final class LostChangesCheck extends HealthCheck {

    public LostChangesCheck() {
        super("QR-FS-003", DoctorCheckStage.PAST, "A node lost changes to /etc/pve at a merge", """
                The node had changes that the cluster lacked, for example from local mode or a split brain, and the
                cluster's files replaced its own. Or it had refused changes that a Proxmox node applied and then lost
                (QR-FS-013). The node kept a copy. 'quorate fs conflicts' lists the differences and restores them. The
                warning stays until 'quorate fs conflicts --discard' deletes the copy.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts pmxcfsFacts = node.facts().tree();
            Integer kept = pmxcfsFacts == null ? null : pmxcfsFacts.keptTrees();
            if (kept != null && kept > 0) {
                String which = exam.cluster().localDirOption() == null ? "" : " --node " + node.id();
                exam.report(Severity.WARNING, node.id(), node + " lost changes to /etc/pve at a merge")
                        .because(
                                "it has " + TextFormatting.count(kept, "saved database") + " that nobody has discarded")
                        .suggestFix(
                                "Review the changes. Restore what you need with --restore, then delete the copy with --discard.",
                                FixTool.CLUSTER
                                        .read("quorate fs conflicts" + which)
                                        .on(node.id()));
            }
        }
    }
}
