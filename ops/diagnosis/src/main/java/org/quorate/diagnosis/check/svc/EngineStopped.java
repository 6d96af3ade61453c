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

/** Reports a node that has a corosync.conf but does not run corosync. */
public final class EngineStopped extends Check {

    public EngineStopped() {
        super("QR-SVC-001", Stage.SERVICE, "corosync is not running", """
                The node has a corosync.conf, but no corosync process. If other services have failed too, the
                suggested command starts them in dependency order. pve-cluster comes first, because it may provide a
                newer corosync.conf.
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
                Draft draft = exam.report(Severity.FAILURE, node.id(), "corosync is not running on " + node)
                        .explains(Subject.node(node.id()));
                draft.because(facts.unit(Unit.ENGINE)
                        .map(unit -> StoppedServices.state(exam, node, unit))
                        .orElse("there is no corosync process"));
                facts.events().stream()
                        .filter(event -> event.kind() != Event.Kind.TOKEN_TIMES)
                        .reduce((_, later) -> later)
                        .ifPresent(last -> draft.because("its last logged event, at " + exam.when(node, last.atMs())
                                + ": " + (last.kind() == Event.Kind.RING ? "new ring " : "") + last.text()));
                draft.remedy(
                        "Start corosync.",
                        facts.unit(Unit.ENGINE).isEmpty()
                                ? exam.commands().engine("start", node)
                                : StoppedServices.start(exam, node, Unit.ENGINE));
            }
        }
    }
}
