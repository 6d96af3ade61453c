package org.quorate.diagnosis.check.svc;

import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a node that has a pmxcfs database but does not run pmxcfs. */
public final class FileSystemStopped extends Check {

    public FileSystemStopped() {
        super("QR-SVC-002", Stage.SERVICE, "pmxcfs is not running", """
                The node has a pmxcfs database, but /etc/pve is not mounted or the pmxcfs process has exited. The
                Proxmox VE web interface shows such a node with a red X, although it may be in the corosync
                membership.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Tree tree = node.facts().tree();
            if (tree != null
                    && List.of(Tree.State.NOT_MOUNTED, Tree.State.STALE).contains(tree.state())
                    && !exam.isExplained(Subject.files(node.id()))) {
                Draft draft = exam.report(Severity.FAILURE, node.id(), "pmxcfs is not running on " + node)
                        .because(tree.mount()
                                + (tree.state() == Tree.State.STALE
                                        ? " is mounted, but the pmxcfs process has exited"
                                        : " is not mounted"))
                        .explains(Subject.files(node.id()));
                node.facts().unit(Unit.FILES).ifPresent(unit -> draft.because(StoppedServices.state(exam, node, unit)));
                draft.remedy(
                        "Start pmxcfs.",
                        exam.cluster().practice() != null
                                ? exam.commands().engine("restart", node)
                                : StoppedServices.start(exam, node, Unit.FILES));
            }
        }
    }
}
