package org.quorate.diagnosis.check.fs;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports writes to /etc/pve that cannot complete although the cluster has quorum. */
public final class WritesStalledCheck extends HealthCheck {
    private static final long STALLED_MS = 10_000;

    public WritesStalledCheck() {
        super("QR-FS-006", DoctorCheckStage.SYMPTOM, "Writes to /etc/pve are stalled", """
                pmxcfs has quorum and is in its process group, but for ten seconds it has been unable to send a change, or a change
                has not been committed. Usually the members wait for one of them to finish a synchronization. The doctor asks pmxcfs
                what it waits for, and writes nothing itself.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        List<Stall> stalls = new ArrayList<>();
        for (RespondingNode node : exam.nodes()) {
            SharedTree.on(node)
                    .map(shared -> shared.tree().replication())
                    .filter(replication -> replication.stalledMs() >= STALLED_MS)
                    .ifPresent(replication -> stalls.add(new Stall(node, replication)));
        }
        for (Stall stall : stalls) {
            List<Long> awaited = stall.replication().awaited();
            exam.cluster().answers().stream()
                    .map(NodeQueryResult::id)
                    .filter(id -> awaited.isEmpty() ? exam.cluster().isIn(id) : awaited.contains(id))
                    .forEach(id -> exam.dependency(
                            Part.REPLICATION.of(id), Part.WRITES.of(stall.node().id())));
        }
        exam.reportTogether(
                stalls, stall -> Observation.symptom(Part.WRITES.of(stall.node().id())), found -> {
                    Set<List<Long>> told = new HashSet<>();
                    found.stream()
                            .filter(stall -> told.add(stall.replication().awaited()))
                            .forEach(stall -> report(exam, stall.node(), stall.replication()));
                });
    }

    private record Stall(RespondingNode node, ReplicationFacts replication) {}

    private static void report(DoctorCheckContext exam, RespondingNode node, ReplicationFacts replication) {
        Optional<Long> culprit = replication.awaited().stream()
                .filter(id -> !replication.waitsForCorosync()
                        && exam.cluster().answer(id).isPresent())
                .findFirst();
        FindingBuilder finding = exam.report(
                        Severity.FAILURE,
                        culprit.orElse(node.id()),
                        "writes to /etc/pve are stalled"
                                + culprit.map(id -> " by pmxcfs on "
                                                + exam.cluster().title(id))
                                        .orElse(" on " + node))
                .because("pmxcfs on " + node.name() + " has waited for "
                        + TextFormatting.duration(replication.stalledMs()) + ": " + replication.reason());
        if (culprit.isPresent()) {
            finding.suggestFix("Restart pmxcfs on that node.", FixSteps.RESTART_PMXCFS.on(culprit.get()));
        } else {
            finding.suggestFix(
                    "Look for retransmissions in the log. A link that loses large packets lets the token pass, but not the data.",
                    read("journalctl --no-pager -n 40 -u corosync -u pve-cluster")
                            .on(node.id()));
        }
    }
}
