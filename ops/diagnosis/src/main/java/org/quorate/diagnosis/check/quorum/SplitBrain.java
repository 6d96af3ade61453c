package org.quorate.diagnosis.check.quorum;

import java.util.Collections;
import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Two parts have quorum at once. */
public final class SplitBrain extends Check {

    public SplitBrain() {
        super("QR-QUORUM-001", Stage.STANDSTILL, "Two parts have quorum at once", """
                Two rings without a common node are both quorate, as after 'pvecm expected' on a node that was only
                cut off. Both write, and when they meet, the files of one side replace those of the other. Stop the
                smaller side, and back up its files before it joins again. Among Quorate nodes, a side with lowered
                expected votes loses against what a real quorum wrote; otherwise the side with more changes wins.
                On a Quorate node that lost, 'quorate fs conflicts' lists and restores its changes.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Ring main = exam.cluster().mainRing().filter(Ring::quorate).orElse(null);
        for (Node node : main == null ? List.<Node>of() : exam.nodes()) {
            Ring ring = node.facts().ring();
            if (main != null
                    && ring != null
                    && ring.quorate()
                    && ring.votes() != null
                    && Collections.disjoint(ring.members(), main.members())) {
                exam.report(Severity.FAILURE, node.id(), "split brain: " + node + " has quorum apart from the others")
                        .because("its ring " + ring.id() + " expects "
                                + Words.count(ring.votes().expected(), "vote") + " and has "
                                + ring.votes().total())
                        .because("the ring " + main.id() + " of "
                                + Words.all(main.members().stream()
                                        .map(exam.cluster()::title)
                                        .toList()) + " has quorum, too")
                        .remedy(
                                "Stop that node's engine now. Save what was written there, with 'quorate fs backup', before it joins again."
                                        + " Afterwards 'quorate fs conflicts' on the side that lost lists its changes.",
                                exam.cluster().practice() != null
                                        ? exam.commands().quorate("stop " + node.id())
                                        : exam.commands().on(node.id(), "systemctl stop corosync"));
            }
        }
    }
}
