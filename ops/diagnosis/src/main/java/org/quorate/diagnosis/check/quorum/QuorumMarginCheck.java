package org.quorate.diagnosis.check.quorum;

import java.util.List;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports that the cluster would lose quorum if one more node failed. */
public final class QuorumMarginCheck extends HealthCheck {

    public QuorumMarginCheck() {
        super("QR-QUORUM-004", DoctorCheckStage.RISK, "One more node failure would lose quorum", """
                The cluster has quorum, but would lose it if one more node failed. Do not restart a node now. This is only a
                note if all missing votes are those of nodes that are off on purpose.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts ring = exam.cluster().mainRing().filter(RingFacts::quorate).orElse(null);
        if (ring == null || ring.votes() == null || ring.settings().nodes().size() < 2) {

            return;
        }
        RingFacts.Votes votes = ring.votes();
        List<String> vital = votes.ofMembers().entrySet().stream()
                .filter(member -> member.getValue() > 0 && votes.total() - member.getValue() < votes.quorum())
                .map(member -> exam.cluster().title(member.getKey()))
                .toList();
        if (!vital.isEmpty() && !votes.flags().contains("auto_tie_breaker")) {
            long offVotes = ring.settings().nodes().stream()
                    .filter(node -> exam.cluster().isOff(node.id()))
                    .mapToLong(CorosyncSettings.ConfiguredNode::votes)
                    .sum();
            boolean isIntended = offVotes > 0 && votes.total() + offVotes == votes.expected();
            FindingBuilder findingBuilder = exam.report(
                            isIntended ? Severity.NOTE : Severity.WARNING,
                            0,
                            "the cluster loses quorum if one more node fails"
                                    + (isIntended ? ", besides those that are off on purpose" : ""))
                    .onlyWhenSettled()
                    .because(votes.total() + " of " + TextFormatting.count(votes.expected(), "vote")
                            + (votes.total() == 1 ? " is" : " are") + " present, and " + votes.quorum()
                            + (votes.quorum() == 1 ? " is" : " are") + " needed")
                    .because("quorum is lost without " + String.join(" or ", vital));
            // Lowered expected votes hide that nodes are missing.
            if (votes.total() < votes.expected()
                    || ring.members().size() < ring.settings().nodes().size()) {
                findingBuilder.suggestFix("Restore the missing votes before you stop or restart another node.");
            } else if (ring.settings().hasDevice()
                    || vital.size() < votes.ofMembers().size()) {
                findingBuilder.suggestFix("The votes are spread unevenly. Give each node one vote in corosync.conf"
                        + (ring.settings().hasDevice() ? ", and leave the QDevice's votes at their default." : "."));
            } else {
                findingBuilder.suggestFix(
                        "Add a node, or a QDevice on any small machine. This command shows how to set up a QDevice.",
                        FixTool.PROXMOX.read("pvecm help qdevice setup"));
            }
        }
    }
}
