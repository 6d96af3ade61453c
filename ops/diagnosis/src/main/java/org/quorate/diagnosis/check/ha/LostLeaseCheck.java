package org.quorate.diagnosis.check.ha;

import java.time.Duration;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports nodes whose guard has lost its lease during the last day. */
public final class LostLeaseCheck extends HealthCheck {
    private static final Duration RECENT = Duration.ofDays(1);

    public LostLeaseCheck() {
        super("QR-HA-020", DoctorCheckStage.PAST, "A node has lost its lease", """
                During the last 24 hours, the node's guard got no answer from enough other guards, and began to pause or kill the HA
                services. Usually the node was cut off from the network, or the other nodes were down. 'quorate history' shows what
                happened next.
                This is a warning for ten minutes, and then a note.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            HaFacts ha = node.facts().ha();
            if (ha != null) {
                ha.last(HaFacts.Event.LEASE_LOST)
                        .filter(lost -> node.facts().takenMs() - lost.atMs() < RECENT.toMillis())
                        .ifPresent(lost -> report(exam, node, ha, lost));
            }
        }
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, HaFacts ha, HaFacts.Event lost) {
        boolean isFresh = lost.isFreshAt(node.facts().takenMs());
        FindingBuilder finding = exam.report(
                        isFresh ? Severity.WARNING : Severity.NOTE,
                        node.id(),
                        node + " lost its HA lease at " + exam.when(node, lost.atMs()))
                .because(lost.text())
                .because(ha.last(HaFacts.Event.RESUMED).filter(resumed -> resumed.atMs() >= lost.atMs()).stream()
                        .map(resumed -> "it has had a lease again since " + exam.when(node, resumed.atMs()))
                        .toList());
        if (isFresh) {
            finding.justHappened();
        }
        finding.suggestFix("Look at the events that led to it.", FixSteps.history(""));
    }
}
