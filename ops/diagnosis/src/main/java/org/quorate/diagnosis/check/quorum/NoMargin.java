package org.quorate.diagnosis.check.quorum;

import java.util.List;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports that the cluster would lose quorum if one more node failed. */
public final class NoMargin extends Check {

    public NoMargin() {
        super("QR-QUORUM-004", Stage.RISK, "One more node failure would lose quorum", """
                The cluster has quorum, but would lose it if one more node failed. Do not restart a node now.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Ring ring = exam.cluster().mainRing().filter(Ring::quorate).orElse(null);
        if (ring == null
                || ring.votes() == null
                || exam.isInTransition()
                || ring.settings().nodes().size() < 2) {
            return;
        }
        Ring.Votes votes = ring.votes();
        List<String> vital = votes.ofMembers().entrySet().stream()
                .filter(member -> member.getValue() > 0 && votes.total() - member.getValue() < votes.quorum())
                .map(member -> exam.cluster().title(member.getKey()))
                .toList();
        if (!vital.isEmpty() && !votes.flags().contains("auto_tie_breaker")) {
            Draft draft = exam.report(Severity.WARNING, 0, "the cluster loses quorum if one more node fails")
                    .because(votes.total() + " of " + Words.count(votes.expected(), "vote") + " are present, and "
                            + votes.quorum() + " are needed")
                    .because("quorum is lost without " + String.join(" or ", vital));
            if (votes.total() < votes.expected()) {
                draft.remedy("Restore the missing votes before you stop or restart another node.");
            } else {
                draft.remedy(
                        "Add a node, or a QDevice on any small machine. This command shows how to set up a QDevice.",
                        "pvecm help qdevice setup");
            }
        }
    }
}
