package org.quorate.diagnosis.check.quorum;

import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** An even number of votes has no tie-breaker. */
public final class EvenVotes extends Check {

    public EvenVotes() {
        super("QR-QUORUM-005", Stage.RISK, "An even number of votes has no tie-breaker", """
                If the network parts the cluster in the middle, neither half has quorum. With four votes that is a
                warning. With more it is a note.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Ring ring = exam.cluster().mainRing().filter(Ring::quorate).orElse(null);
        if (ring == null || ring.votes() == null || exam.isInTransition()) {
            return;
        }
        long expected = ring.votes().expected();
        if (expected > 2
                && expected % 2 == 0
                && ring.votes().total() == expected
                && !ring.votes().flags().contains("auto_tie_breaker")) {
            exam.report(
                            expected == 4 ? Severity.WARNING : Severity.NOTE,
                            0,
                            "a cut in the middle leaves neither half with quorum")
                    .because("there are " + expected + " votes, and no tie-breaker")
                    .remedy("Add a vote from any small machine. This tells how.", "pvecm help qdevice setup");
        }
    }
}
