package org.quorate.diagnosis.check.node;

import java.util.Locale;
import org.quorate.diagnosis.fact.Machine;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** An engine does not answer. */
public final class EngineSilent extends Check {

    public EngineSilent() {
        super("QR-NODE-004", Stage.SYMPTOM, "An engine does not answer", """
                Its process runs, and has not told its state in two seconds. corosync answers nothing while it forms
                a ring, so this may be the network's fault. Else the process hangs or the machine is overloaded.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            NodeFacts facts = node.facts();
            boolean isLate = facts.unknown().getOrDefault(NodeFacts.RING, "").equals(NodeFacts.LATE);
            // on an overloaded machine it is the doctor that is late
            boolean isAwake = facts.unknown().size() == 1
                    && facts.machine() != null
                    && facts.machine().load() < facts.machine().processors();
            boolean isOut =
                    exam.cluster().mainRing().isPresent() ? !exam.cluster().isIn(node.id()) : isAwake;
            if (isLate
                    && isOut
                    && facts.program(Program.ENGINE).isPresent()
                    && !exam.isExplained(Subject.node(node.id()))
                    && !exam.isInTransition()) {
                Draft draft = exam.report(
                                Severity.FAILURE, node.id(), "the engine of " + node + " runs, and does not answer")
                        .explains(Subject.node(node.id()));
                Machine machine = facts.machine();
                if (machine != null) {
                    draft.because(String.format(
                            Locale.ROOT,
                            "the load there is %.1f on %s",
                            machine.load(),
                            Words.count(machine.processors(), "processor")));
                }
                draft.remedy("If it stays so, restart it.", exam.commands().engine("restart", node));
            }
        }
    }
}
