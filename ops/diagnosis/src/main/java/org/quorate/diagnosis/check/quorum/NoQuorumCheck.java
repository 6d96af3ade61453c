package org.quorate.diagnosis.check.quorum;

import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports that the local node has no quorum. */
public final class NoQuorumCheck extends HealthCheck {

    public NoQuorumCheck() {
        super("QR-QUORUM-002", DoctorCheckStage.CONSEQUENCE, "There is no quorum", """
                The nodes in this node's partition have too few votes, so /etc/pve is read-only and no guest can
                start. Bring the other nodes back. Only if you have seen that they are powered off, and they stay off, use
                'pvecm expected' to give the remaining nodes quorum. If they were merely unreachable and also wrote
                to /etc/pve (split brain), one side loses its changes; see 'quorate fs conflicts'.
                With HA services, add --others-are-off, because lowered votes alone do not let the remaining nodes run them.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RespondingNode own = exam.cluster().own();
        RingFacts ring = own.facts().ring();
        if (ring == null || ring.quorate() || ring.votes() == null) {
            return;
        }
        RingFacts.Votes votes = ring.votes();
        boolean isElsewhere =
                exam.cluster().mainRing().filter(RingFacts::quorate).isPresent();
        // The nodes that have not answered may have quorum among themselves.
        long unseenVotes = ring.settings().nodes().stream()
                .filter(node -> !ring.members().contains(node.id())
                        && exam.cluster().node(node.id()).isEmpty())
                .mapToLong(CorosyncSettings.ConfiguredNode::votes)
                .sum();
        boolean isLocal = isElsewhere || (unseenVotes > 0 && unseenVotes + votes.ofDevice() >= votes.quorum());
        FindingBuilder findingBuilder = exam.report(
                        Severity.FAILURE,
                        isLocal ? own.id() : 0,
                        (isLocal ? own.toString() : "the cluster") + " has no quorum, so nothing can be written")
                .explains(Part.QUORUM.of(own.id()))
                .onlyWhenSettled()
                .because("this partition has " + votes.total() + " of " + TextFormatting.count(votes.expected(), "vote")
                        + ", and needs " + votes.quorum());
        if (votes.flags().contains("wait_for_all")) {
            findingBuilder.because(
                    "with wait_for_all there is no quorum until all nodes have been online together once since the start");
        }
        findingBuilder.suggestFix(
                isElsewhere
                        ? "Fix the problems listed above. The other nodes have quorum, so do not lower the expected votes here."
                        : "Fix the problems listed above. Do not lower the expected votes while a missing node may be running;"
                                + " 'quorate explain " + code() + "' says when that is safe.");
    }
}
