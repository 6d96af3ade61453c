package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports nodes that have different authkeys. */
public final class AuthkeyMismatchCheck extends HealthCheck {

    public AuthkeyMismatchCheck() {
        super("QR-CONF-006", DoctorCheckStage.CONFIGURATION, "Nodes have different authkeys", """
                The fingerprints of the nodes' authkey files differ. A node drops packets that were sent with a
                different key, so the links are down although ping works.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (NodeMismatch nodeMismatch : NodeMismatch.amongUsable(exam, AuthkeyMismatchCheck::fingerprint)) {
            RespondingNode node = nodeMismatch.node();
            if (areInDifferentRotationPhases(
                    node.facts().written(), nodeMismatch.model().facts().written())) {
                continue;
            }
            nodeMismatch
                    .report(
                            exam,
                            AffectedComponent.Setting.AUTHKEY.of(node.id()),
                            node + " has a different authkey than " + nodeMismatch.model())
                    .because("the fingerprint of " + node.facts().written().text("totem.keyfile") + " is "
                            + nodeMismatch.value() + " on " + node.name() + ", but " + nodeMismatch.modelValue()
                            + " on "
                            + nodeMismatch.model().name())
                    .suggestFix(
                            "Copy the authkey from " + nodeMismatch.model().name() + ", unless " + node.name()
                                    + " was removed from the cluster.",
                            exam.commands().takeKey(node, nodeMismatch.model()));
        }
    }

    /** Such nodes send with different keys on purpose. If one of them is stuck, its corosync.conf is the cause. */
    private static boolean areInDifferentRotationPhases(CorosyncSettings one, CorosyncSettings other) {
        return one.hasSecondaryKey()
                && other.hasSecondaryKey()
                && !one.text("totem.keyfile").equals(other.text("totem.keyfile"));
    }

    static String fingerprint(RespondingNode node) {
        ConfigFileFacts conf = node.facts().conf();
        return conf == null ? "" : conf.keyFingerprint();
    }
}
