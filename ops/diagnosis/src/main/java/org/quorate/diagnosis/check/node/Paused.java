package org.quorate.diagnosis.check.node;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** An engine is paused. */
public final class Paused extends Check {

    public Paused() {
        super("QR-NODE-002", Stage.STANDSTILL, "An engine is paused", """
                The process corosync has been stopped by a signal or a debugger, or frozen by systemd. The others
                have given the node up, or will within the token timeout. When it goes on it joins them again.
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
                    .ifPresent(engine -> exam.report(
                                    Severity.FAILURE, node.id(), "the engine of " + node + " is paused")
                            .because(
                                    isFrozen
                                            ? "systemd has frozen corosync.service"
                                            : "process " + engine.pid() + " is in the state T (stopped)")
                            .explains(Subject.node(node.id()))
                            .remedy(
                                    "Let it go on.",
                                    exam.commands()
                                            .on(
                                                    node.id(),
                                                    isFrozen
                                                            ? "systemctl thaw corosync"
                                                            : "kill -CONT " + engine.pid())));
        }
    }
}
