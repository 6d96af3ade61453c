package org.quorate.diagnosis.check.fs;

import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports IPC operations that a program has asked pmxcfs for, and that this release does not know. */
public final class UnknownOperationCheck extends HealthCheck {
    public UnknownOperationCheck() {
        super("QR-FS-014", DoctorCheckStage.PAST, "A program needs an operation that pmxcfs does not know", """
                A local program has sent pmxcfs an unknown IPC operation, and got an error. Usually Proxmox VE is newer
                than this release of Quorate, and one of its functions fails. The warning ends when pmxcfs restarts.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts pmxcfs = node.facts().tree();
            ReplicationFacts facts = pmxcfs == null ? null : pmxcfs.replication();
            if (facts != null && !facts.unknownOperations().isEmpty()) {
                exam.report(Severity.WARNING, node.id(), "pmxcfs on " + node + " has refused an unknown IPC operation")
                        .because(facts.unknownOperations().stream()
                                .map(id -> "it does not know the operation " + id)
                                .toList())
                        .suggestFix(
                                "Upgrade Quorate. The log names the process that has asked.",
                                FixSteps.read("journalctl -u pve-cluster -g 'unknown IPC operation'")
                                        .on(node.id()));
            }
        }
    }
}
