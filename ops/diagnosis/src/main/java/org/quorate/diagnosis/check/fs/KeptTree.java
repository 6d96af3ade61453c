package org.quorate.diagnosis.check.fs;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports a node that lost changes at a merge, until the copy that it kept is discarded. */
public final class KeptTree extends Check {

    public KeptTree() {
        super("QR-FS-003", Stage.PAST, "A node lost changes to /etc/pve at a merge", """
                The node had changes that the cluster lacked, for example from local mode or a split brain, and the
                cluster's files replaced its own. The node kept a copy of its files. 'quorate fs conflicts' lists
                the differences and restores them. The warning stays until 'quorate fs conflicts --discard' deletes
                the copy.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Tree tree = node.facts().tree();
            Integer kept = tree == null ? null : tree.keptTrees();
            if (kept != null && kept > 0) {
                String which = exam.cluster().practice() == null ? "" : " --node " + node.id();
                exam.report(Severity.WARNING, node.id(), node + " lost changes to /etc/pve at a merge")
                        .because("it has " + Words.count(kept, "kept tree") + " that nobody has discarded")
                        .remedy(
                                "Review the changes. Restore what you need with --restore, then delete the copy with --discard.",
                                exam.commands().on(node.id(), exam.commands().quorate("fs conflicts" + which)));
            }
        }
    }
}
