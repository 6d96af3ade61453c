package org.quorate.diagnosis.check.fs;

import static org.quorate.diagnosis.finding.FixSteps.change;

import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a node whose pmxcfs is paused or hangs. */
public final class PmxcfsUnresponsiveCheck extends HealthCheck {

    public PmxcfsUnresponsiveCheck() {
        super("QR-FS-001", DoctorCheckStage.STANDSTILL, "pmxcfs on a node is unresponsive", """
                The pmxcfs process on a node is paused or hangs. As soon as other nodes wait for it, Quorate's daemon
                evicts it from the process group, and it rejoins by itself when it runs again. With corosync, or with the
                pmxcfs of Proxmox VE, it can stay in the group. Writes then fail on every node
                from the next time that any node joins or leaves.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts pmxcfsFacts = node.facts().tree();
            ProcessFacts files = node.facts().program(ProcessFacts.FILES).orElse(null);
            boolean isFrozen = node.facts()
                    .unit(SystemdUnitFacts.FILES)
                    .filter(SystemdUnitFacts::frozen)
                    .isPresent();
            if (files != null && (files.stopped() || isFrozen)) {
                report(
                                exam,
                                node,
                                isFrozen
                                        ? "systemd has frozen pve-cluster.service"
                                        : "process " + files.pid() + " is in state T (stopped)")
                        .suggestFix(
                                "Resume pmxcfs.",
                                (isFrozen
                                                ? Systemctl.THAW.of(SystemdUnitFacts.FILES)
                                                : change("kill -CONT " + files.pid()))
                                        .on(node.id()));
            } else if (pmxcfsFacts != null && pmxcfsFacts.state() == PmxcfsFacts.State.SILENT) {
                report(exam, node, pmxcfsFacts.mount() + " does not respond on that node")
                        .about(AffectedComponent.files(node.id()))
                        .suggestFix(
                                "Check the node's disk and memory first. If they are healthy and this persists, restart pmxcfs.",
                                Systemctl.RESTART.of(SystemdUnitFacts.FILES).on(node.id()));
            }
        }
    }

    private static FindingBuilder report(DoctorCheckContext exam, RespondingNode node, String evidence) {
        return exam.report(
                        Severity.FAILURE,
                        node.id(),
                        "pmxcfs on " + node + " is unresponsive"
                                + (node.facts().isPmxcfsOutOfGroup()
                                        ? ", and is out of its group until it runs again"
                                        : ""))
                .because(evidence)
                .explains(AffectedComponent.files(node.id()));
    }
}
