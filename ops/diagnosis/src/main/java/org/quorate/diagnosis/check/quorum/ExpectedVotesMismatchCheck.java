package org.quorate.diagnosis.check.quorum;

import static org.quorate.diagnosis.finding.FixEffect.General.DISTURBS_CLUSTER;
import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports expected votes that do not match the votes in the node list. */
public final class ExpectedVotesMismatchCheck extends HealthCheck {

    public ExpectedVotesMismatchCheck() {
        super("QR-QUORUM-003", DoctorCheckStage.SYMPTOM, "The expected votes do not match the node list", """
                Either all nodes are online but more votes are expected than they have, so the cluster tolerates
                fewer failures than it could. Or fewer votes are expected, for example after 'pvecm expected', so
                the missing nodes could form a second quorate partition.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts ring = exam.cluster().mainRing().orElse(null);
        if (ring == null || ring.votes() == null) {
            return;
        }
        RingFacts.Votes votes = ring.votes();
        CorosyncSettings settings = ring.settings();
        long listed = settings.nodes().stream()
                .mapToLong(CorosyncSettings.ConfiguredNode::votes)
                .sum();
        boolean follows =
                votes.flags().contains("last_man_standing") || votes.flags().contains("allow_downscale");
        boolean isWhole = ring.members().size() == settings.nodes().size();
        // The votes of a QDevice depend on its algorithm, and a node's votes can differ from its entry at run time.
        boolean isTooHigh = !settings.hasDevice() && votes.expected() > Math.max(listed, votes.total());
        if (!follows && (isWhole ? isTooHigh : votes.expected() < listed)) {
            FindingBuilder findingBuilder = exam.report(
                            ring.quorate() ? Severity.WARNING : Severity.FAILURE,
                            0,
                            "the cluster expects " + TextFormatting.count(votes.expected(), "vote")
                                    + ", but the listed nodes have " + listed)
                    .onlyWhenSettled()
                    .because("quorum is " + votes.quorum() + ", and " + votes.total()
                            + (votes.total() == 1 ? " is" : " are") + " present")
                    .because(origin(exam, votes.expected()));
            if (isWhole) {
                findingBuilder.suggestFix(
                        "Set the expected votes to " + listed
                                + ". Remove expected_votes from corosync.conf if it is set.",
                        FixTool.CLUSTER
                                .change("quorate quorumtool -e " + listed, DISTURBS_CLUSTER)
                                .orWithoutQuorate(change("corosync-quorumtool -e " + listed, DISTURBS_CLUSTER))
                                .on(ring.members().getFirst()));
            } else {
                findingBuilder.suggestFix(
                        "Bring the missing nodes back one at a time, so that each joins this"
                                + " partition instead of forming another. If they are running, they may have quorum too (split brain), and one side"
                                + " loses its changes to /etc/pve when they join. So stop writing here, and first copy /etc/pve on both sides.");
            }
        }
    }

    /** Returns who has set the expected votes to this number, as the node that took the request has recorded it. */
    private static List<String> origin(DoctorCheckContext exam, long expected) {
        return exam.nodes().stream()
                .flatMap(node -> node.facts().events().stream()
                        .filter(event -> event.kind() == LoggedEvent.Kind.EXPECTED_VOTES)
                        .reduce((_, later) -> later)
                        .filter(event -> event.node() == node.id() && event.amount() == expected)
                        .map(event -> "they were set on " + node.name() + " at " + exam.when(node, event.atMs())
                                + (event.text().isEmpty() ? "" : ", by " + event.text()))
                        .stream())
                .toList();
    }
}
