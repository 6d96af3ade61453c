package org.quorate.diagnosis.check.quorum;

import java.util.Collections;
import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports two partitions that both have quorum. */
public final class SplitBrainCheck extends HealthCheck {

    public SplitBrainCheck() {
        super("QR-QUORUM-001", DoctorCheckStage.STANDSTILL, "Split brain: two partitions have quorum", """
                Two partitions with no node in common are both quorate. This happens, for example, after
                'pvecm expected' on a node that was merely cut off from the network. Both partitions accept writes,
                and when they merge, the files of one side replace those of the other. Stop the smaller side, and
                back up its files before it rejoins. Among Quorate nodes, a side with lowered expected votes loses
                against what a real quorum wrote; otherwise the side with more changes wins. On a Quorate node that
                lost, 'quorate fs conflicts' lists and restores its changes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts main = exam.cluster().mainRing().filter(RingFacts::quorate).orElse(null);
        for (RespondingNode node : main == null ? List.<RespondingNode>of() : exam.nodes()) {
            RingFacts ring = node.facts().ring();
            if (main != null
                    && ring != null
                    && ring.quorate()
                    && ring.votes() != null
                    && Collections.disjoint(ring.members(), main.members())) {
                exam.report(Severity.FAILURE, node.id(), "split brain: " + node + " has quorum in a separate partition")
                        .because("its ring " + ring.id() + " expects "
                                + TextFormatting.count(ring.votes().expected(), "vote") + " and has "
                                + ring.votes().total())
                        .because("the ring " + main.id() + " of "
                                + TextFormatting.all(main.members().stream()
                                        .map(exam.cluster()::title)
                                        .toList()) + " also has quorum")
                        .suggestFix(
                                "Stop corosync on that node now. Save its changes with 'quorate fs backup' before it rejoins."
                                        + " Afterwards 'quorate fs conflicts' on the side that lost lists its changes.",
                                Systemctl.STOP.of(SystemdUnitFacts.ENGINE).on(node.id()));
            }
        }
    }
}
