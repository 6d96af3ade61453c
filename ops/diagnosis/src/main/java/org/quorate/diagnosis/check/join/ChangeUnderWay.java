package org.quorate.diagnosis.check.join;

import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/**
 * Notes that a join or a configuration change is in progress, which suppresses the findings about temporary
 * differences.
 */
public final class ChangeUnderWay extends Check {
    private static final long SPREADING_MS = 15_000;
    /** The longest time for which a join counts as in progress. The cluster rolls a join back after two minutes. */
    private static final long JOINING_MS = 150_000;

    public ChangeUnderWay() {
        super("QR-JOIN-001", Stage.TRANSITION, "A cluster change is in progress", """
                A node is joining, or a new corosync.conf is being distributed to the nodes. Files and votes differ
                briefly during such a change, so the doctor does not report those differences yet.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Tree tree = node.facts().tree();
            if (tree != null && (isJoining(node, tree) || isSpreading(exam, tree))) {
                Draft draft = exam.report(
                        Severity.NOTE,
                        0,
                        tree.joining().isEmpty() ? "a cluster change is in progress" : tree.joining() + " is joining");
                exam.cluster().answers().forEach(each -> draft.explains(Subject.conf(each.id())));
                tree.settings().nodes().stream()
                        .filter(each -> each.name().equals(tree.joining()))
                        .forEach(each -> draft.explains(Subject.node(each.id())));
                if (tree.hasJoinJournal()) {
                    draft.explains(Subject.node(node.id()));
                }
                draft.remedy(
                        "Run the doctor again when the change has finished.",
                        exam.commands().quorate("doctor"));
                return;
            }
        }
    }

    private static boolean isJoining(Node node, Tree tree) {
        return (tree.changing() && tree.hasJoinJournal())
                || (!tree.joining().isEmpty() && confAgeMs(node) < JOINING_MS);
    }

    /**
     * Returns whether a node still runs an older configuration than the one in /etc/pve, and some node has only just
     * received the new file.
     */
    private static boolean isSpreading(Examination exam, Tree tree) {
        long version = tree.settings().version();
        return exam.nodes().stream().anyMatch(node -> node.facts().settings().version() < version)
                && exam.nodes().stream()
                        .anyMatch(
                                node -> node.facts().written().version() == version && confAgeMs(node) < SPREADING_MS);
    }

    private static long confAgeMs(Node node) {
        Conf conf = node.facts().conf();
        return conf == null ? Long.MAX_VALUE : node.facts().takenMs() - conf.changedMs();
    }
}
