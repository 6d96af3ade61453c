package org.quorate.diagnosis.check.quorum;

import java.util.List;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a partition that has enough votes, but waits to see every node once. */
public final class WaitForAllCheck extends HealthCheck {
    public WaitForAllCheck() {
        super("QR-QUORUM-007", DoctorCheckStage.MACHINE, "wait_for_all withholds quorum", """
                The nodes that are present have enough votes, but have not seen all others since they started. With wait_for_all, which
                two_node implies, they then take no quorum, because the missing nodes may be running with it. Bring those back. Only
                if you have seen that they are powered off, and they stay off, end the wait with
                'corosync-cmapctl -s quorum.cancel_wait_for_all u8 1'.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts ring =
                exam.cluster().mainRing().filter(each -> !each.quorate()).orElse(null);
        RingFacts.Votes votes = ring == null ? null : ring.votes();
        if (ring == null
                || votes == null
                || votes.total() < votes.quorum()
                || !votes.flags().contains("wait_for_all")) {
            return;
        }
        List<String> missing = ring.settings().nodes().stream()
                .map(CorosyncSettings.ConfiguredNode::id)
                .filter(id -> !ring.members().contains(id))
                .map(exam.cluster()::title)
                .toList();
        if (!missing.isEmpty()) {
            exam.report(
                            Severity.FAILURE,
                            0,
                            "wait_for_all withholds quorum, because " + TextFormatting.all(missing)
                                    + " has not been seen since corosync started")
                    .onlyWhenSettled()
                    .because("this partition has " + TextFormatting.count(votes.total(), "vote")
                            + ", which would be enough")
                    .because(votes.flags().contains("two_node") ? List.of("two_node implies wait_for_all") : List.of())
                    .suggestFix("Bring the missing nodes back, or make them reachable. 'quorate explain " + code()
                            + "' says when it is safe to end the wait without them.");
        }
    }
}
