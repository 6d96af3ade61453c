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

/** Reports a corosync process that is running but does not answer queries. */
public final class EngineSilent extends Check {

    public EngineSilent() {
        super("QR-NODE-004", Stage.SYMPTOM, "corosync is unresponsive", """
                The corosync process is running, but did not report its state within 2 s. corosync does not answer
                while it forms a new membership, so the cause may be the network. Otherwise the process hangs or the
                machine is overloaded.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            NodeFacts facts = node.facts();
            boolean isLate = facts.unknown().getOrDefault(NodeFacts.RING, "").equals(NodeFacts.LATE);
            // On an overloaded machine, the doctor itself may be the one that is slow.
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
                                Severity.FAILURE, node.id(), "corosync on " + node + " is running but unresponsive")
                        .explains(Subject.node(node.id()));
                Machine machine = facts.machine();
                if (machine != null) {
                    draft.because(String.format(
                            Locale.ROOT,
                            "the node's load average is %.1f on %s",
                            machine.load(),
                            Words.count(machine.processors(), "CPU")));
                }
                draft.remedy(
                        "If this persists, restart corosync.", exam.commands().engine("restart", node));
            }
        }
    }
}
