package org.quorate.diagnosis.check.node;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.Severity;

/**
 * Reports that the local node is in a minority and knows nothing about the other nodes. One fault here is more likely than one on each of
 * them, so they are not blamed.
 */
public final class NodeIsolatedCheck extends HealthCheck {
    public NodeIsolatedCheck() {
        super("QR-NODE-011", DoctorCheckStage.ISOLATION, "This node is cut off from the others", """
            The local node's partition has no majority of the listed votes, and none of the missing nodes can be queried. From here, a
            node that is off looks the same as one that is merely unreachable, so the others may well be running, with quorum. Look
            at this node's cables, switch ports and VLANs first, and run the doctor on another node. Change neither the node list nor
            the votes here: that would cause a split brain.
            """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RespondingNode own = exam.cluster().own();
        RingFacts ring = own.facts().ring();
        if (ring == null || ring.hasMajority() || exam.cluster().localDirOption() != null) {
            return;
        }
        List<NodeQueryResult> missing = exam.cluster().answers().stream()
                .filter(other -> ring.settings().node(other.id()).isPresent()
                        && !ring.members().contains(other.id()))
                .toList();
        // A node that has said goodbye was reachable until it stopped.
        List<Long> lost = missing.stream()
                .map(NodeQueryResult::id)
                .filter(id -> own.facts()
                        .lastDeparture(id)
                        .filter(event -> event.cause().equals("leave"))
                        .isEmpty())
                .toList();
        if (missing.stream().allMatch(other -> other.facts() == null)) {
            exam.reportTogether(
                    lost,
                    id -> Observation.inference(Part.REACHABILITY.of(id)).explains(Part.EXCHANGE.of(id)),
                    ids -> report(exam, ring, ids));
        }
    }

    private static void report(DoctorCheckContext exam, RingFacts ring, List<Long> lost) {
        RespondingNode own = exam.cluster().own();
        String others =
                TextFormatting.all(lost.stream().map(exam.cluster()::title).toList());
        boolean isPingable = own.facts().echoes().stream()
                .filter(ping -> lost.contains(ping.node()))
                .mapToInt(PingResult::answered)
                .anyMatch(answered -> answered > 0);
        String who = ring.members().size() == 1 ? own.toString() : "the partition of " + own;
        FindingBuilder finding = exam.report(
                        Severity.FAILURE,
                        own.id(),
                        isPingable
                                ? who + " gets no cluster traffic from " + others
                                        + ", although ping works: it is filtered, or corosync is not running there"
                                : who + " is cut off from " + others
                                        + (lost.size() == 1 ? ", or that node is down" : ", or they are all down"))
                .because((isPingable
                                ? "pings get a reply, but no corosync answers"
                                : "no link and no ping gets an answer")
                        + ", and the doctor cannot query " + (lost.size() == 1 ? "that node" : "them"));
        lost.stream()
                .flatMap(id -> own.facts().lastDeparture(id).stream())
                .distinct()
                .limit(3)
                .forEach(event -> finding.because("it lost "
                        + TextFormatting.all(
                                event.left().stream().map(exam.cluster()::title).toList())
                        + (event.left().size() > 1 ? " at the same moment, " : " at ") + exam.when(own, event.atMs())));
        finding.suggestFix(
                (isPingable
                                ? "Check the filters in front of this node, and whether corosync runs on the others."
                                : "Suspect this node first: check its cables, switch ports, VLANs and the filters in front of it.")
                        + " Then run the doctor at the console of another node. Do not change the votes or the node list here,"
                        + " because the others may still be running. This command shows the local interfaces.",
                read("ip -brief address"));
    }
}
