package org.quorate.diagnosis.check.fs;

import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a node whose pmxcfs is running but has not joined the replication group. */
public final class OutsideOfGroup extends Check {

    public OutsideOfGroup() {
        super("QR-FS-002", Stage.SYMPTOM, "pmxcfs on a node is not replicating", """
                The node is a cluster member and pmxcfs is running, but it does not take part in replication. It was
                started in local mode (pmxcfs -l), or it has lost its connection to corosync. A restart makes it
                join. If the cluster has written anything in the meantime, the cluster's files replace the changes
                made in local mode; the node keeps a copy, and 'quorate fs conflicts' lists and restores them. If
                the cluster has written nothing, all nodes take those changes. If any node runs the pmxcfs of
                Proxmox VE or an earlier release of Quorate, the side with more changes wins instead, so the doctor
                prints no restart command.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Ring ring = node.facts().ring();
            Tree tree = node.facts().tree();
            boolean runs = tree != null
                    && List.of(Tree.State.WRITABLE, Tree.State.READ_ONLY).contains(tree.state())
                    && !tree.settings().nodes().isEmpty();
            if (runs
                    && ring != null
                    && !ring.groups()
                            .getOrDefault(Ring.TREE_GROUP, List.of())
                            .contains(node.facts().nodeId())
                    && !exam.isExplained(Subject.files(node.id()))) {
                String end = node.facts()
                        .program(Program.FILES)
                        .filter(_ -> node.facts()
                                .unit(Unit.FILES)
                                .filter(Unit::isActive)
                                .isEmpty())
                        .map(files -> "kill " + files.pid() + " && tail --pid " + files.pid() + " -f /dev/null && ")
                        .orElse("");
                Draft draft = exam.report(
                                Severity.FAILURE,
                                node.id(),
                                "pmxcfs on " + node + " is not replicating /etc/pve with the cluster")
                        .because("the node is not in the process group " + Ring.TREE_GROUP
                                + (end.isEmpty() ? "" : ", and its pmxcfs was started by hand"))
                        .explains(Subject.files(node.id()));
                if (exam.nodes().stream().allMatch(OutsideOfGroup::prefersTheQuorum)) {
                    draft.remedy(
                            "Restart pmxcfs as a service. If the cluster has written meanwhile, its files replace the changes made"
                                    + " there in local mode, which 'quorate fs conflicts' on that node then lists and restores."
                                    + " Otherwise all nodes take those changes.",
                            exam.cluster().practice() != null
                                    ? exam.commands().engine("restart", node)
                                    : exam.commands().on(node.id(), end + "systemctl restart pve-cluster"));
                } else {
                    draft.because("a node runs the pmxcfs of Proxmox VE or of an earlier release")
                            .remedy(
                                    "If nothing was written there in local mode, restart pmxcfs as a service. Otherwise a restart can"
                                            + " replace the cluster's files: copy what you need from its /etc/pve, stop its pmxcfs, rename"
                                            + " /var/lib/pve-cluster, and start pve-cluster. The node then takes the cluster's files.");
                }
            }
        }
    }

    /**
     * Returns whether the node lets writes made with quorum win over changes from local mode. That began with the
     * release that keeps the losing tree.
     */
    private static boolean prefersTheQuorum(Node node) {
        Tree tree = node.facts().tree();
        return (tree == null || tree.keptTrees() != null)
                && node.facts().program(Program.FILES).map(Program::isQuorate).orElse(true);
    }
}
