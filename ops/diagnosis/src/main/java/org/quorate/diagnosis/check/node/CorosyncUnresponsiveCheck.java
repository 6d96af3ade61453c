package org.quorate.diagnosis.check.node;

import java.util.Locale;
import org.quorate.diagnosis.fact.CpuAndMemoryFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a corosync process that is running but does not answer queries. */
public final class CorosyncUnresponsiveCheck extends HealthCheck {

    public CorosyncUnresponsiveCheck() {
        super("QR-NODE-004", DoctorCheckStage.SYMPTOM, "corosync is unresponsive", """
                The corosync process is running, but did not report its state within 2 s. corosync does not answer
                while it forms a new membership, so the cause may be the network. Otherwise the process hangs or the
                machine is overloaded.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            NodeFacts facts = node.facts();
            boolean isLate = facts.hasTimedOut(NodeFacts.RING);
            // On an overloaded machine, the doctor itself may be the one that is slow.
            boolean isAwake = facts.unknown().size() == 1
                    && facts.machine() != null
                    && facts.machine().load() < facts.machine().processors();
            boolean isOut = exam.cluster().mainRing().isPresent()
                    ? !exam.cluster().isIn(node.id()) && exam.isOut(node.id())
                    : isAwake && exam.nodes().size() == 1;
            if (isLate && isOut && facts.program(ProcessFacts.ENGINE).isPresent()) {
                FindingBuilder findingBuilder = exam.report(
                                Severity.FAILURE, node.id(), "corosync on " + node + " is running but unresponsive")
                        .about(Part.RESPONSE.of(node.id()))
                        .onlyWhenSettled()
                        .fixNeeds(Part.MEMBERSHIP.of(node.id()))
                        .fixNeeds(Part.CONF_SYNTAX.of(node.id()));
                CpuAndMemoryFacts cpuAndMemoryFacts = facts.machine();
                if (cpuAndMemoryFacts != null) {
                    findingBuilder.because(String.format(
                            Locale.ROOT,
                            "the node's load average is %.1f on %s",
                            cpuAndMemoryFacts.load(),
                            TextFormatting.count(cpuAndMemoryFacts.processors(), "CPU")));
                }
                if (exam.nodes().stream()
                        .flatMap(other -> other.facts().links().stream())
                        .anyMatch(link -> link.node() == node.id() && Boolean.TRUE.equals(link.heard()))) {
                    findingBuilder
                            .because("the other nodes receive its pings, but get no reply to theirs")
                            .suggestFix("Check what keeps their packets from that node, and run the doctor again.");
                    continue;
                }
                findingBuilder.suggestFix(
                        "If this persists, restart corosync.",
                        exam.commands()
                                .restartCorosync(node)
                                .losing(
                                        "the state that would show why it hangs; the node is already out of the cluster"));
            }
        }
    }
}
