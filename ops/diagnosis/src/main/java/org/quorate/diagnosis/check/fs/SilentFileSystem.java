package org.quorate.diagnosis.check.fs;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a node whose pmxcfs is paused or hangs. */
public final class SilentFileSystem extends Check {

    public SilentFileSystem() {
        super("QR-FS-001", Stage.STANDSTILL, "pmxcfs on a node is unresponsive", """
                The pmxcfs process on a node is paused or hangs, but corosync keeps it in the process group. The
                corosync tools show no problem. But the next time any node joins or leaves, all members wait for
                this one, and writes fail on every node.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Tree tree = node.facts().tree();
            Program files = node.facts().program(Program.FILES).orElse(null);
            boolean isFrozen =
                    node.facts().unit(Unit.FILES).filter(Unit::frozen).isPresent();
            if (files != null && (files.stopped() || isFrozen)) {
                report(
                                exam,
                                node,
                                isFrozen
                                        ? "systemd has frozen pve-cluster.service"
                                        : "process " + files.pid() + " is in state T (stopped)")
                        .remedy(
                                "Resume pmxcfs.",
                                exam.commands()
                                        .on(
                                                node.id(),
                                                isFrozen ? "systemctl thaw pve-cluster" : "kill -CONT " + files.pid()));
            } else if (tree != null
                    && tree.state() == Tree.State.SILENT
                    && !exam.isExplained(Subject.files(node.id()))) {
                report(exam, node, tree.mount() + " does not respond on that node")
                        .remedy(
                                "If this persists and the node's disk is healthy, restart pmxcfs.",
                                exam.cluster().practice() != null
                                        ? exam.commands().engine("restart", node)
                                        : exam.commands().on(node.id(), "systemctl restart pve-cluster"));
            }
        }
    }

    private static Draft report(Examination exam, Node node, String evidence) {
        return exam.report(
                        Severity.FAILURE,
                        node.id(),
                        "pmxcfs on " + node + " is unresponsive and can block writes on all nodes")
                .because(evidence)
                .explains(Subject.files(node.id()));
    }
}
