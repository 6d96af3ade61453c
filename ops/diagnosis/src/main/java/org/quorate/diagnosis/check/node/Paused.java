package org.quorate.diagnosis.check.node;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a corosync process that is stopped or frozen. */
public final class Paused extends Check {

    public Paused() {
        super("QR-NODE-002", Stage.STANDSTILL, "corosync is paused", """
                The corosync process was stopped by a signal or a debugger, or frozen by systemd. The other nodes
                have evicted the node, or will do so within the token timeout. The node rejoins when the process
                resumes.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            boolean isFrozen =
                    node.facts().unit(Unit.ENGINE).filter(Unit::frozen).isPresent();
            node.facts()
                    .program(Program.ENGINE)
                    .filter(engine -> engine.stopped() || isFrozen)
                    .ifPresent(engine -> exam.report(Severity.FAILURE, node.id(), "corosync on " + node + " is paused")
                            .because(
                                    isFrozen
                                            ? "systemd has frozen corosync.service"
                                            : "process " + engine.pid() + " is in state T (stopped)")
                            .explains(Subject.node(node.id()))
                            .remedy(
                                    "Resume corosync.",
                                    exam.commands()
                                            .on(
                                                    node.id(),
                                                    isFrozen
                                                            ? "systemctl thaw corosync"
                                                            : "kill -CONT " + engine.pid())));
        }
    }
}
