package org.quorate.diagnosis.check.join;

import java.util.HashSet;
import java.util.Set;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a join that was interrupted and has been neither finished nor rolled back. */
public final class UnfinishedJoinCheck extends HealthCheck {

    public UnfinishedJoinCheck() {
        super("QR-JOIN-002", DoctorCheckStage.SERVICE, "A join was interrupted", """
                Either a machine has started to join and pvecm is no longer running on it, or a node is listed
                without a vote and has not appeared. The quorate-api service normally finishes such a join or rolls
                it back, so that service is stopped or failing.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        Set<String> told = new HashSet<>();
        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts pmxcfsFacts = node.facts().tree();
            if (pmxcfsFacts == null || pmxcfsFacts.changing()) {
                continue;
            }
            if (pmxcfsFacts.hasJoinJournal()) {
                exam.report(Severity.FAILURE, node.id(), "the join of " + node + " was interrupted")
                        .infers(Part.JOIN.of(node.id()))
                        .because("the node has a join log, but pvecm is not running on it")
                        .explains(AffectedComponent.node(node.id()))
                        .suggestFix(
                                "Restart quorate-api, which finishes the join or rolls it back.",
                                Systemctl.RESTART
                                        .of(SystemdUnitFacts.API)
                                        .on(node.id())
                                        .losing(
                                                "the join, if it is rolled back; the node then has its old /etc/pve again"));
            } else if (!pmxcfsFacts.joining().isEmpty() && told.add(pmxcfsFacts.joining())) {
                FindingBuilder findingBuilder = exam.report(
                                Severity.WARNING, 0, "the join of " + pmxcfsFacts.joining() + " was interrupted")
                        .infers(Part.JOIN.of(node.id()))
                        .because("the node is listed without a vote, which blocks other joins");
                pmxcfsFacts.settings().nodes().stream()
                        .filter(each -> each.name().equals(pmxcfsFacts.joining()))
                        .forEach(each -> findingBuilder.explains(AffectedComponent.node(each.id())));
                // Only the local /etc/pve may name the node to be removed.
                PmxcfsFacts own = exam.cluster().own().facts().tree();
                if (own != null && own.joining().equals(pmxcfsFacts.joining())) {
                    exam.commands()
                            .removeNode(own.joining())
                            .ifPresentOrElse(
                                    command -> findingBuilder.suggestFix(
                                            "Remove the node from the node list, then join it again.", command),
                                    () -> findingBuilder.suggestFix(
                                            "Run the doctor on a member that has quorum, while all other members are online."));
                } else {
                    findingBuilder.suggestFix(
                            "Run the doctor on " + node.name() + ", whose /etc/pve records the join.");
                }
            }
        }
    }
}
