package org.quorate.diagnosis.check.join;

import java.util.HashSet;
import java.util.Set;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Commands;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a join that was interrupted and has been neither finished nor rolled back. */
public final class UnfinishedJoin extends Check {

    public UnfinishedJoin() {
        super("QR-JOIN-002", Stage.SERVICE, "A join was interrupted", """
                Either a machine has started to join and pvecm is no longer running on it, or a node is listed
                without a vote and has not appeared. The quorate-api service normally finishes such a join or rolls
                it back, so that service is stopped or failing.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Set<String> told = new HashSet<>();
        for (Node node : exam.nodes()) {
            Tree tree = node.facts().tree();
            if (tree == null || tree.changing() || exam.isExplained(Subject.conf(node.id()))) {
                continue;
            }
            if (tree.hasJoinJournal()) {
                exam.report(Severity.FAILURE, node.id(), "the join of " + node + " was interrupted")
                        .because("the node has a join log, but pvecm is not running on it")
                        .explains(Subject.node(node.id()))
                        .remedy(
                                "Restart quorate-api, which finishes the join or rolls it back.",
                                exam.commands().on(node.id(), "systemctl restart quorate-api"));
            } else if (!tree.joining().isEmpty() && told.add(tree.joining())) {
                Draft draft = exam.report(Severity.WARNING, 0, "the join of " + tree.joining() + " was interrupted")
                        .because("the node is listed without a vote, which blocks other joins");
                tree.settings().nodes().stream()
                        .filter(each -> each.name().equals(tree.joining()))
                        .forEach(each -> draft.explains(Subject.node(each.id())));
                draft.remedy(
                        "Remove the node from the node list, then join it again.",
                        "pvecm delnode " + Commands.name(tree.joining()));
            }
        }
    }
}
