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

/** A cluster file system does not run. */
public final class FileSystemStopped extends Check {

    public FileSystemStopped() {
        super("QR-SVC-002", Stage.SERVICE, "A cluster file system does not run", """
                The node has the file system's data base, and /etc/pve is not mounted, or its process is gone.
                Proxmox's page shows such a node with a red X, although it may be in the ring.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Tree tree = node.facts().tree();
            if (tree != null
                    && List.of(Tree.State.NOT_MOUNTED, Tree.State.STALE).contains(tree.state())
                    && !exam.isExplained(Subject.files(node.id()))) {
                Draft draft = exam.report(
                                Severity.FAILURE, node.id(), "the cluster file system of " + node + " does not run")
                        .because(tree.mount()
                                + (tree.state() == Tree.State.STALE
                                        ? " is mounted, and its process is gone"
                                        : " is not mounted"))
                        .explains(Subject.files(node.id()));
                node.facts().unit(Unit.FILES).ifPresent(unit -> draft.because(StoppedServices.state(exam, node, unit)));
                draft.remedy(
                        "Start it.",
                        exam.cluster().practice() != null
                                ? exam.commands().engine("restart", node)
                                : StoppedServices.start(exam, node, Unit.FILES));
            }
        }
    }
}
