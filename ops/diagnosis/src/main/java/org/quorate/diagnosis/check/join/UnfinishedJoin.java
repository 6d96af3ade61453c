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

/** A join has stopped half way. */
public final class UnfinishedJoin extends Check {

    public UnfinishedJoin() {
        super("QR-JOIN-002", Stage.SERVICE, "A join has stopped half way", """
                A machine has begun to join, and no pvecm runs there any more; or a node is listed without a vote
                and does not come. The service quorate-api finishes such a join or takes it back, so it does not
                run, or fails.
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
                exam.report(Severity.FAILURE, node.id(), "the join of " + node + " has stopped half way")
                        .because("it has the journal of a join, and no pvecm runs there")
                        .explains(Subject.node(node.id()))
                        .remedy(
                                "Have it finished or taken back.",
                                exam.commands().on(node.id(), "systemctl restart quorate-api"));
            } else if (!tree.joining().isEmpty() && told.add(tree.joining())) {
                Draft draft = exam.report(
                                Severity.WARNING, 0, "the join of " + tree.joining() + " has stopped half way")
                        .because("it is listed without a vote, and holds other joins up");
                tree.settings().nodes().stream()
                        .filter(each -> each.name().equals(tree.joining()))
                        .forEach(each -> draft.explains(Subject.node(each.id())));
                draft.remedy(
                        "Take it out of the list, and join it again.",
                        "pvecm delnode " + Commands.name(tree.joining()));
            }
        }
    }
}
