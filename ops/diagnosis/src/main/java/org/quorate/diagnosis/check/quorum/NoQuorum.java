package org.quorate.diagnosis.check.quorum;

import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** There is no quorum. */
public final class NoQuorum extends Check {

    public NoQuorum() {
        super("QR-QUORUM-002", Stage.CONSEQUENCE, "There is no quorum", """
                The nodes that this one sees have too few votes, so /etc/pve is read-only and no guest starts. Bring
                the others back. Only if they are surely switched off, 'pvecm expected' lets the rest go on.
                If they were only cut off and wrote too, one side loses its changes; see 'quorate fs conflicts'.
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
                .because("this ring has " + votes.total() + " of " + Words.count(votes.expected(), "vote")
                        + ", and needs " + votes.quorum());
        if (votes.flags().contains("wait_for_all")) {
            draft.because("with wait_for_all it needs to have seen all nodes once since its start");
        }
        draft.remedy(
                isElsewhere
                        ? "Mend what is listed above. The others have quorum: do not lower the expected votes here."
                        : "Mend what is listed above. Only if the missing nodes are surely off: pvecm expected "
                                + Math.max(1, votes.total()));
    }
}
