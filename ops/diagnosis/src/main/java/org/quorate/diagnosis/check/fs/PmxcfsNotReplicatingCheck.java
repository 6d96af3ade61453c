package org.quorate.diagnosis.check.fs;

import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PmxcfsRejoin;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a node whose pmxcfs is running but has not joined the replication group. */
public final class PmxcfsNotReplicatingCheck extends HealthCheck {

    static final String RESTART_ADVICE =
            "Restart pmxcfs as a service. If the cluster has written meanwhile, its files replace the changes made"
                    + " there in local mode, which 'quorate fs conflicts' on that node then lists and restores."
                    + " Otherwise all nodes take those changes.";
    static final String RESTART_RISK =
            "either what was written on that node alone, which it keeps a copy of, or the cluster's version of the files that were changed there";

    public PmxcfsNotReplicatingCheck() {
        super("QR-FS-002", DoctorCheckStage.SYMPTOM, "pmxcfs on a node is not replicating", """
                The node is a cluster member and pmxcfs is running, but it does not take part in replication. It was
                started in local mode (pmxcfs -l), or it has lost its connection to corosync. A restart makes it
                join. If the cluster has written anything in the meantime, the cluster's files replace the changes
                made in local mode; the node keeps a copy, and 'quorate fs conflicts' lists and restores them. If
                the cluster has written nothing, all nodes take those changes. If any node runs the pmxcfs of
                Proxmox VE, the side with more changes wins instead, so the doctor
                prints no restart command.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            RingFacts ring = node.facts().ring();
            PmxcfsFacts pmxcfsFacts = node.facts().tree();
            boolean runs = pmxcfsFacts != null
                    && List.of(PmxcfsFacts.State.WRITABLE, PmxcfsFacts.State.READ_ONLY)
                            .contains(pmxcfsFacts.state())
                    && !pmxcfsFacts.settings().nodes().isEmpty();
            if (runs
                    && ring != null
                    && !ring.groups()
                            .getOrDefault(RingFacts.TREE_GROUP, List.of())
                            .contains(node.facts().nodeId())
                    // Without a working ring, pmxcfs may be unable to join its group.
                    && ring.quorate()) {
                Optional<FixStep> end = node.facts()
                        .program(ProcessFacts.FILES)
                        .filter(_ -> node.facts()
                                .unit(SystemdUnitFacts.FILES)
                                .filter(SystemdUnitFacts::isActive)
                                .isEmpty())
                        .map(files -> PmxcfsRejoin.end(files.pid()));
                FindingBuilder findingBuilder = exam.report(
                                Severity.FAILURE,
                                node.id(),
                                "pmxcfs on " + node + " is not replicating /etc/pve with the cluster")
                        .because("the node is not in the process group " + RingFacts.TREE_GROUP
                                + (end.isEmpty() ? "" : ", and its pmxcfs was started by hand"))
                        .about(Part.REPLICATION.of(node.id()));
                if (Optional.ofNullable(node.facts().tree())
                        .map(PmxcfsFacts::replication)
                        .filter(ReplicationFacts::hasGivenUp)
                        .isPresent()) {
                    findingBuilder.because(
                            "pmxcfs has left the group for good; 'journalctl -u pve-cluster' there says why, such as a duplicate VMID");
                }
                if (allPreferTheQuorum(exam)) {
                    findingBuilder.suggestFix(
                            RESTART_ADVICE,
                            end.filter(_ -> exam.cluster().localDirOption() == null)
                                    .orElse(FixSteps.NONE)
                                    .then(Systemctl.RESTART.of(SystemdUnitFacts.FILES))
                                    .on(node.id())
                                    .losing(RESTART_RISK));
                } else {
                    findingBuilder
                            .because("a node runs, or may run, the pmxcfs of Proxmox VE")
                            .suggestFix(
                                    "If nothing was written there in local mode, restart pmxcfs as a service. Otherwise a restart can"
                                            + " replace the cluster's files: copy what you need from its /etc/pve, stop its pmxcfs, rename"
                                            + " /var/lib/pve-cluster, and start pve-cluster. The node then takes the cluster's files.");
                }
            }
        }
    }

    /** A member that has not answered may run any pmxcfs. */
    static boolean allPreferTheQuorum(DoctorCheckContext exam) {
        return exam.cluster().answers().stream()
                .allMatch(answer -> exam.cluster()
                        .node(answer.id())
                        .map(PmxcfsNotReplicatingCheck::prefersTheQuorum)
                        .orElse(!exam.cluster().isIn(answer.id())));
    }

    /**
     * Returns whether the node lets writes made with quorum win over changes from local mode. That began with the
     * release that keeps the losing tree.
     */
    private static boolean prefersTheQuorum(RespondingNode node) {
        PmxcfsFacts pmxcfsFacts = node.facts().tree();
        return (pmxcfsFacts == null || pmxcfsFacts.keptTrees() != null)
                && node.facts()
                        .program(ProcessFacts.FILES)
                        .map(ProcessFacts::isQuorate)
                        .orElse(true);
    }
}
