package org.quorate.diagnosis.check.conf;

import static org.quorate.diagnosis.finding.FixEffect.General.DISTURBS_CLUSTER;
import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_ALL_NODES;
import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_QUORUM;

import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a rotation of the authkey that no command is working on. */
public final class UnfinishedKeyRotationCheck extends HealthCheck {

    public UnfinishedKeyRotationCheck() {
        super("QR-CONF-017", DoctorCheckStage.RISK, "A rotation of the authkey was interrupted", """
                corosync.conf sets totem.secondary_keyfile, and pvecm is not running. The cluster works, but it
                still accepts the old key, and no node can join.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<RespondingNode> nodes = exam.nodes().stream()
                .filter(node -> node.facts().written().hasSecondaryKey())
                .toList();
        boolean isRunning = exam.nodes().stream()
                .map(node -> node.facts().tree())
                .filter(Objects::nonNull)
                .anyMatch(PmxcfsFacts::changing);
        if (nodes.isEmpty() || isRunning) {
            return;
        }
        List<String> names = nodes.stream().map(RespondingNode::name).toList();
        FindingBuilder finding = exam.report(
                        Severity.WARNING, 0, "a rotation of the authkey is not finished, so the old key still works")
                .because("corosync.conf sets totem.secondary_keyfile on " + TextFormatting.all(names));
        if (nodes.stream().allMatch(node -> node.facts().written().isInPvecmRotation())) {
            finding.suggestFix(
                    "Repeat the rotation when all nodes are online.",
                    FixTool.QUORATE
                            .change("quorate pvecm rotate authkey", NEEDS_QUORUM, NEEDS_ALL_NODES, DISTURBS_CLUSTER)
                            .losing("the old key, which a machine needs that has missed the rotation"));
        } else {
            finding.suggestFix(
                    "These settings were made by hand, so pvecm cannot finish the rotation. When all nodes send with"
                            + " the new key, remove totem.secondary_keyfile from corosync.conf.");
        }
    }
}
