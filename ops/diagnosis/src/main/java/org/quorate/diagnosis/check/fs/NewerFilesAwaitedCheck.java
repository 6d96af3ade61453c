package org.quorate.diagnosis.check.fs;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports nodes that accept no writes, because an absent node may have newer files. */
public final class NewerFilesAwaitedCheck extends HealthCheck {
    public NewerFilesAwaitedCheck() {
        super("QR-FS-012", DoctorCheckStage.MACHINE, "Writes to /etc/pve wait for a node with newer files", """
                pmxcfs has quorum, but may have missed changes that only an absent node has. Writes wait until
                pve-cluster runs on that node, and time out with EBUSY. If the node cannot come back,
                'quorate fs accept-stale' continues without its changes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        Set<List<Long>> reported = new HashSet<>();
        for (RespondingNode node : exam.nodes()) {
            List<Long> awaited = awaitedBy(node);
            if (!awaited.isEmpty() && reported.add(awaited)) {
                report(exam, node, awaited);
            }
        }
    }

    private static Optional<ReplicationFacts> replicationOf(RespondingNode node) {
        return Optional.ofNullable(node.facts().tree()).map(PmxcfsFacts::replication);
    }

    private static List<Long> awaitedBy(RespondingNode node) {
        return replicationOf(node).map(ReplicationFacts::newerFilesOn).orElse(List.of());
    }

    /** The override can lose changes, so it is never the command that is offered for pasting. */
    private static void report(DoctorCheckContext exam, RespondingNode node, List<Long> awaited) {
        String names =
                TextFormatting.all(awaited.stream().map(exam.cluster()::title).toList());
        FindingBuilder finding = exam.report(
                Severity.FAILURE, node.id(), "writes to /etc/pve wait for " + names + ", which may have newer files");
        exam.nodes().stream()
                .filter(each -> awaitedBy(each).equals(awaited))
                .forEach(each -> finding.because("pmxcfs on " + each.name() + " reports: "
                                + replicationOf(each).orElseThrow().reason())
                        .explains(Part.REPLICATION.of(each.id())));
        finding.suggestFix("Start pve-cluster and corosync on " + names
                + ". Only if that is impossible, run 'quorate fs accept-stale' on " + node.name()
                + ", which gives up the changes that it has missed.");
    }
}
