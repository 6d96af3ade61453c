package org.quorate.diagnosis.check.quorum;

import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** The expected votes are not those of the node list. */
public final class WrongExpectation extends Check {

    public WrongExpectation() {
        super("QR-QUORUM-003", Stage.SYMPTOM, "The expected votes are not those of the node list", """
                All nodes are there, and more votes are expected than they have, so the cluster bears fewer failures
                than it could. Or fewer are expected, as after 'pvecm expected', and the missing nodes could make a
                second quorum.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Ring ring = exam.cluster().mainRing().orElse(null);
        if (ring == null || ring.votes() == null || exam.isInTransition()) {
            return;
        }
        Ring.Votes votes = ring.votes();
        Settings settings = ring.settings();
        long listed =
                settings.nodes().stream().mapToLong(Settings.Listed::votes).sum()
                        + (settings.hasDevice() ? settings.number("quorum.device.votes") : 0);
        boolean follows = votes.flags().contains("last_man_standing")
                || votes.flags().contains("allow_downscale")
                || settings.hasDevice();
        boolean isWhole = ring.members().size() == settings.nodes().size();
        if (!follows && (isWhole ? votes.expected() > listed : votes.expected() < listed)) {
            Draft draft = exam.report(
                            ring.quorate() ? Severity.WARNING : Severity.FAILURE,
                            0,
                            Words.count(votes.expected(), "vote") + " expected, while the listed nodes have " + listed)
                    .because("quorum is " + votes.quorum() + ", and " + votes.total() + " are present");
            if (isWhole) {
                draft.remedy(
                        "Expect what there is. Remove expected_votes from corosync.conf if it is set.",
                        exam.commands()
                                .on(ring.members().getFirst(), exam.commands().quorate("quorumtool -e " + listed)));
            } else {
                draft.remedy(
                        "Bring the missing nodes back one at a time, so that each meets this ring first. Or remove them by 'pvecm delnode'.");
            }
        }
    }
}
