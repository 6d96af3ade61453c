package org.quorate.diagnosis.check.quorum;

import java.util.List;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** One more failure ends the quorum. */
public final class NoMargin extends Check {

    public NoMargin() {
        super("QR-QUORUM-004", Stage.RISK, "One more failure ends the quorum", """
                The ring has quorum, and would lose it with one of its nodes. Do not restart a node now.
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
            Draft draft = exam.report(Severity.WARNING, 0, "one more node lost means no quorum")
                    .because(votes.total() + " of " + Words.count(votes.expected(), "vote") + " are present, and "
                            + votes.quorum() + " needed")
                    .because("it cannot do without " + String.join(" or ", vital));
            if (votes.total() < votes.expected()) {
                draft.remedy("Bring the missing votes back before you touch another node.");
            } else {
                draft.remedy(
                        "Add a node, or a vote from any small machine. This tells how.", "pvecm help qdevice setup");
            }
        }
    }
}
