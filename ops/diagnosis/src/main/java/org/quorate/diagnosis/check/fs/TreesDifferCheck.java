package org.quorate.diagnosis.check.fs;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports members whose /etc/pve differs although they take part in replication. */
public final class TreesDifferCheck extends HealthCheck {
    private static final long STILL_MS = 15_000;

    public TreesDifferCheck() {
        super("QR-FS-007", DoctorCheckStage.SYMPTOM, "Nodes have different files in /etc/pve", """
                Every change raises the version of /etc/pve, and nodes with the same version have the same checksum. Here a node has
                another checksum at the same version, or has stayed at a lower version while nothing changed for 15 seconds. Checksums
                are compared only up to 2 MiB and 5000 entries; pmxcfs itself compares them at any size, at least once an hour.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        List<RespondingNode> synced = exam.nodes().stream()
                .filter(node -> exam.cluster().isIn(node.id()))
                .filter(node -> SharedTree.on(node)
                        .map(shared -> shared.tree().replication())
                        .filter(each -> each.mode().equals(ReplicationFacts.SYNCED))
                        .isPresent())
                .toList();
        for (RespondingNode node : synced) {
            List<RespondingNode> others = synced.stream()
                    .filter(other -> contradicts(of(other), of(node)))
                    .toList();
            long agreeing = synced.stream()
                    .filter(other -> of(other).checksum().equals(of(node).checksum()))
                    .count();
            boolean isBehind = others.stream().anyMatch(other -> of(other).version() > of(node).version());
            if (!others.isEmpty() && (isBehind || others.size() >= agreeing)) {
                RespondingNode other = others.getFirst();
                String backup = "/root/pve-" + node.facts().takenMs() / 1000;
                exam.report(Severity.FAILURE, node.id(), "/etc/pve on " + node + " differs from that on " + other)
                        .because(describe(node) + "; " + describe(other))
                        .about(Part.CONSISTENCY.of(node.id()))
                        .suggestFix(
                                "Back up both sides, and restart pmxcfs on the node whose files are wrong, so that it compares them with the others."
                                        + " This command makes the backup on " + node.name() + '.',
                                FixTool.QUORATE
                                        .change("quorate fs backup " + backup + ".db")
                                        .orWithoutQuorate(change("tar -C /etc/pve -cf " + backup + ".tar ."))
                                        .on(node.id()));
            }
        }
    }

    /** The nodes are asked at different moments, so versions count only when both have been still for longer than that. */
    private static boolean contradicts(ReplicationFacts other, ReplicationFacts own) {
        return other.version() == own.version()
                ? !other.checksum().isEmpty()
                        && !own.checksum().isEmpty()
                        && !other.checksum().equals(own.checksum())
                : other.version() > own.version() && Math.min(other.unchangedMs(), own.unchangedMs()) >= STILL_MS;
    }

    private static String describe(RespondingNode node) {
        String checksum = of(node).checksum();
        return node.name() + " has version " + of(node).version()
                + (checksum.isEmpty()
                        ? ""
                        : " with the checksum " + checksum.substring(0, Math.min(12, checksum.length())));
    }

    private static ReplicationFacts of(RespondingNode node) {
        return Objects.requireNonNull(
                Objects.requireNonNull(node.facts().tree()).replication());
    }
}
