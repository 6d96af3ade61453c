package org.quorate.diagnosis.check.conf;

import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.NodeMismatch;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports an authkey that was replaced on disk while corosync keeps using the old one. */
public final class AuthkeyNotLoadedCheck extends HealthCheck {

    public AuthkeyNotLoadedCheck() {
        super("QR-CONF-025", DoctorCheckStage.CONFIGURATION, "The authkey on disk is not the one in use", """
                The authkey was replaced after corosync had read it, and no reload has followed. The files may be equal on all nodes,
                but a node that restarts uses the new key alone, and is shut out. 'quorate pvecm rotate authkey' replaces the key
                safely.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        List<RespondingNode> stale = exam.nodes().stream()
                .filter(node -> NodeMismatch.hasReplacedKey(node)
                        && !node.facts().written().hasSecondaryKey())
                .toList();
        List<RespondingNode> loaded = exam.nodes().stream()
                .filter(node -> node.facts().ring() != null && !NodeMismatch.hasReplacedKey(node))
                .toList();

        if (stale.isEmpty()
                || exam.nodes().stream()
                        .anyMatch(node -> MissingFacts.lacks(
                                node, NodeFacts.RING, NodeFacts.IDENTITY, NodeFacts.PROGRAMS, NodeFacts.HISTORY))
                || SharedTree.isChanging(exam.cluster())
                || exam.nodes().stream()
                                .map(AuthkeyMismatchCheck::fingerprint)
                                .distinct()
                                .count()
                        > 1) {
            return;
        }
        // A node that has read the same file and is in the same ring proves that the file was only written again.
        List<RespondingNode> old = stale.stream()
                .filter(node -> loaded.stream().noneMatch(other -> areInOneRing(node, other)))
                .toList();
        if (old.isEmpty()) {
            return;
        }
        FindingBuilder finding = exam.report(
                        loaded.isEmpty() ? Severity.WARNING : Severity.FAILURE,
                        old.size() == 1 ? old.getFirst().id() : 0,
                        "corosync on " + TextFormatting.all(old) + " still uses an authkey that was replaced on disk")
                .because("the file on " + old.getFirst().name() + " was written at "
                        + exam.when(
                                old.getFirst(),
                                Objects.requireNonNull(old.getFirst().facts().identity())
                                        .keyChangedMs())
                        + ", after corosync had read it")
                .because(
                        loaded.isEmpty()
                                ? "a node that restarts will be shut out"
                                : "the new key is in use on " + TextFormatting.all(loaded));
        if (!loaded.isEmpty()) {
            exam.nodes().stream()
                    .filter(node -> exam.isOut(node.id()) && node.facts().ring() != null)
                    .forEach(node -> finding.explains(AffectedComponent.node(node.id())));
        }
        if (exam.nodes().size() == exam.cluster().answers().size()) {
            finding.suggestFix(
                    "All nodes have the same new key, so reload.",
                    FixSteps.RELOAD
                            .on(old.getFirst().id())
                            .losing("quorum, if another edit of a local corosync.conf is pending and wrong"));
        } else {
            finding.suggestFix(
                    "Restart no node yet. Run the doctor again when all nodes answer, so that it can compare their keys.");
        }
    }

    private static boolean areInOneRing(RespondingNode one, RespondingNode other) {
        return Objects.requireNonNull(one.facts().ring()).members().contains(other.id());
    }
}
