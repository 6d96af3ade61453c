package org.quorate.diagnosis.check.svc;

import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** An engine does not run. */
public final class EngineStopped extends Check {

    public EngineStopped() {
        super("QR-SVC-001", Stage.SERVICE, "An engine does not run", """
                The node has a corosync.conf, and no process corosync. If services have failed, the remedy starts
                them in their order: the file system first, since it may bring a newer corosync.conf.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            NodeFacts facts = node.facts();
            boolean isGone = facts.ring() == null
                    && facts.program(Program.ENGINE).isEmpty()
                    && !facts.unknown().containsKey(NodeFacts.PROGRAMS)
                    && !facts.unknown().containsKey(NodeFacts.RING);
            if (isGone && facts.conf() != null && !exam.isExplained(Subject.node(node.id()))) {
                Draft draft = exam.report(Severity.FAILURE, node.id(), "the engine of " + node + " does not run")
                        .explains(Subject.node(node.id()));
                draft.because(facts.unit(Unit.ENGINE)
                        .map(unit -> StoppedServices.state(exam, node, unit))
                        .orElse("it has no process"));
                facts.events().stream()
                        .filter(event -> event.kind() != Event.Kind.TOKEN_TIMES)
                        .reduce((_, later) -> later)
                        .ifPresent(last -> draft.because("its last words, at " + exam.when(node, last.atMs()) + ": "
                                + (last.kind() == Event.Kind.RING ? "the ring " : "") + last.text()));
                draft.remedy(
                        "Start it.",
                        facts.unit(Unit.ENGINE).isEmpty()
                                ? exam.commands().engine("start", node)
                                : StoppedServices.start(exam, node, Unit.ENGINE));
            }
        }
    }
}
