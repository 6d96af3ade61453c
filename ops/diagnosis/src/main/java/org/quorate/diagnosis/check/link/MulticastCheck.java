package org.quorate.diagnosis.check.link;

import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.Severity;

/** Reports nodes that rely on multicast and do not find each other, although unicast works. */
public final class MulticastCheck extends HealthCheck {
    public MulticastCheck() {
        super("QR-LINK-028", DoctorCheckStage.SYMPTOM, "Multicast does not get through", """
                With 'transport: udp', nodes find each other by multicast. These nodes run corosync with the same configuration, and
                answer pings, but form no membership. The doctor infers the cause and sends no multicast itself. A switch or bridge with
                IGMP snooping but without a querier stops forwarding multicast a few minutes after a start.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<RespondingNode> outside = exam.nodes().stream()
                .filter(node -> node.facts().ring() != null
                        && node.facts().settings().text("totem.transport").equals("udp")
                        && !exam.cluster().isIn(node.id())
                        && node.facts().echoes().stream()
                                .anyMatch(ping -> exam.cluster().isIn(ping.node()) && ping.answered() > 0))
                .toList();
        exam.reportTogether(
                outside,
                node -> Observation.inference(Part.REACHABILITY.of(node.id())).explains(Part.EXCHANGE.of(node.id())),
                apart -> {
                    FindingBuilder finding = exam.report(
                                    Severity.FAILURE,
                                    apart.size() == 1 ? apart.getFirst().id() : 0,
                                    "multicast probably does not reach " + TextFormatting.all(apart))
                            .because("the transport is udp; corosync runs and pings work, but no membership forms");
                    finding.suggestFix(
                            "Enable an IGMP querier or turn IGMP snooping off, in the switches and the bridges. Or change all nodes"
                                    + " to the transport knet, which needs no multicast.");
                });
    }
}
