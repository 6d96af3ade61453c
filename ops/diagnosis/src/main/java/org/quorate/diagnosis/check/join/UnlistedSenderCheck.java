package org.quorate.diagnosis.check.join;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports cluster traffic from a machine that the node list does not have. */
public final class UnlistedSenderCheck extends HealthCheck {
    private static final Duration RECENT = Duration.ofSeconds(90);
    private static final int MAX_SENDERS = 3;

    /** A node that is being removed, or is getting another address, keeps sending for a moment. */
    private static final long REMOVING_MS = 10_000;

    public UnlistedSenderCheck() {
        super("QR-JOIN-010", DoctorCheckStage.RISK, "A machine outside the node list sends cluster traffic", """
                All links work, and corosync has rejected packets from an address that is not in the node list during the last 90
                seconds. Usually that is a removed node which still runs with its old corosync.conf, a clone, or a node of another
                cluster that lists a member's address. It cannot join, but a removed node still has the configurations of all guests.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        Set<String> told = new HashSet<>();
        for (RespondingNode node : exam.nodes()) {
            NodeFacts facts = node.facts();
            ConfigFileFacts conf = facts.conf();
            if (conf == null
                    || facts.links().isEmpty()
                    || !facts.links().stream().allMatch(LinkFacts::connected)) {
                continue;
            }
            for (LoggedEvent event : facts.recent(LoggedEvent.Kind.REJECTED, RECENT)) {
                String source = event.text();
                boolean isListed = facts.links().stream()
                        .anyMatch(link ->
                                link.remote().equals(source) || link.local().equals(source));
                if (!isListed
                        && source.matches("[\\p{XDigit}.:]+")
                        && event.atMs() > conf.changedMs() + REMOVING_MS
                        && told.size() < MAX_SENDERS
                        && told.add(source)) {
                    exam.report(
                                    Severity.WARNING,
                                    0,
                                    source
                                            + " is not in the node list, but sends cluster traffic, as a removed node does")
                            .onlyWhenSettled()
                            .because("corosync on " + node.name() + " rejected its packets at "
                                    + exam.when(node, event.atMs()))
                            .suggestFix(
                                    "Run 'quorate doctor' on that machine. If it was removed, 'quorate pvecm leave' there makes it a standalone machine.");
                }
            }
        }
    }
}
