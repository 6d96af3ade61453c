package org.quorate.diagnosis.check.join;

import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/**
 * Notes that a join or a configuration change is in progress, which suppresses the findings about temporary
 * differences.
 */
public final class ChangeInProgressCheck extends HealthCheck {
    /** The longest time for which a join counts as in progress. The cluster rolls a join back after two minutes. */
    private static final long JOINING_MS = 150_000;

    public ChangeInProgressCheck() {
        super("QR-JOIN-001", DoctorCheckStage.TRANSITION, "A cluster change is in progress", """
                A node is joining, or a new corosync.conf is being distributed to the nodes. Files and votes differ
                briefly during such a change, so the doctor does not report those differences yet.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts pmxcfsFacts = node.facts().tree();
            if (pmxcfsFacts != null && (isJoining(node, pmxcfsFacts) || isSpreading(exam, pmxcfsFacts))) {
                FindingBuilder findingBuilder = exam.report(
                        Severity.NOTE,
                        0,
                        pmxcfsFacts.joining().isEmpty()
                                ? "a cluster change is in progress"
                                : pmxcfsFacts.joining() + " is joining");
                exam.cluster().answers().forEach(each -> findingBuilder.explains(AffectedComponent.conf(each.id())));
                pmxcfsFacts.settings().nodes().stream()
                        .filter(each -> each.name().equals(pmxcfsFacts.joining()))
                        .forEach(each -> findingBuilder.explains(AffectedComponent.node(each.id())));
                if (pmxcfsFacts.hasJoinJournal()) {
                    findingBuilder.explains(AffectedComponent.node(node.id()));
                }
                findingBuilder.suggestFix("Run the doctor again when the change has finished.", FixSteps.DOCTOR);
                return;
            }
        }
    }

    private static boolean isJoining(RespondingNode node, PmxcfsFacts pmxcfsFacts) {
        return (pmxcfsFacts.changing() && pmxcfsFacts.hasJoinJournal())
                || (!pmxcfsFacts.joining().isEmpty() && confAgeMs(node) < JOINING_MS);
    }

    /**
     * Returns whether a node still runs an older configuration than the one in /etc/pve, and some node has only just
     * received the new file.
     */
    private static boolean isSpreading(DoctorCheckContext exam, PmxcfsFacts pmxcfsFacts) {
        long version = pmxcfsFacts.settings().version();
        return exam.nodes().stream()
                        .anyMatch(node -> node.facts().settings().version() < version
                                && !MissingFacts.lacks(node, NodeFacts.RING, NodeFacts.CONF))
                && exam.nodes().stream()
                        .anyMatch(node -> node.facts().written().version() == version
                                && confAgeMs(node) < SharedTree.SPREADING_MS);
    }

    private static long confAgeMs(RespondingNode node) {
        ConfigFileFacts conf = node.facts().conf();
        return conf == null ? Long.MAX_VALUE : node.facts().takenMs() - conf.changedMs();
    }
}
