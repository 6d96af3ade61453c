package org.quorate.diagnosis.check.quorum;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports that the local node has no quorum. */
public final class NoQuorum extends Check {

    public NoQuorum() {
        super("QR-QUORUM-002", Stage.CONSEQUENCE, "There is no quorum", """
                The nodes in this node's partition have too few votes, so /etc/pve is read-only and no guest can
                start. Bring the other nodes back. Only if you are certain that they are powered off, use
                'pvecm expected' to give the remaining nodes quorum. If they were merely unreachable and also wrote
                to /etc/pve (split brain), one side loses its changes; see 'quorate fs conflicts'.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Node own = exam.cluster().own();
        Ring ring = own.facts().ring();
        if (ring == null || ring.quorate() || ring.votes() == null || (exam.isInTransition() && !exam.hasFailure())) {
            return;
        }
        Ring.Votes votes = ring.votes();
        boolean isElsewhere = exam.cluster().mainRing().filter(Ring::quorate).isPresent();
        Draft draft = exam.report(
                        Severity.FAILURE,
                        isElsewhere ? own.id() : 0,
                        (isElsewhere ? own.toString() : "the cluster") + " has no quorum, so nothing can be written")
                .because("this partition has " + votes.total() + " of " + Words.count(votes.expected(), "vote")
                        + ", and needs " + votes.quorum());
        if (votes.flags().contains("wait_for_all")) {
            draft.because(
                    "with wait_for_all there is no quorum until all nodes have been online together once since the start");
        }
        draft.remedy(
                isElsewhere
                        ? "Fix the problems listed above. The other nodes have quorum, so do not lower the expected votes here."
                        : "Fix the problems listed above. Only if you are certain that"
                                + " the missing nodes are powered off, run: pvecm expected "
                                + Math.max(1, votes.total()));
    }
}
