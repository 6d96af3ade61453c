package org.quorate.diagnosis.check.fs;

import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PmxcfsRejoin;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports a node whose /etc/pve comes from another cluster. */
public final class ForeignDatabaseCheck extends HealthCheck {
    private static final String NAME = "totem.cluster_name";

    public ForeignDatabaseCheck() {
        super("QR-FS-005", DoctorCheckStage.IDENTITY, "A node has the database of another cluster", """
                The corosync.conf in the node's /etc/pve names another cluster than the one in which its corosync runs. This happens
                when a machine is moved between clusters by copying corosync.conf and the authkey, or when the wrong backup of
                config.db is restored. Quorate's pmxcfs then stays read-only; that of Proxmox VE can replace the files of all nodes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        SharedTree shared = SharedTree.of(exam.cluster()).orElse(null);
        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts tree = node.facts().tree();
            if (shared == null
                    || tree == null
                    || tree.changing()
                    || tree.isLocal()
                    || tree.settings().nodes().isEmpty()
                    || SharedTree.on(node).isPresent()) {
                continue;
            }
            String right = shared.settings().text(NAME);
            if (!tree.settings().text(NAME).equals(right)
                    && node.facts().settings().text(NAME).equals(right)) {
                FindingBuilder finding = exam.report(
                                Severity.FAILURE, node.id(), "/etc/pve on " + node + " belongs to another cluster")
                        .because("its database is that of '" + tree.settings().text(NAME)
                                + "', but the node is listed in '" + right + '\'')
                        .explains(AffectedComponent.files(node.id()));
                PmxcfsRejoin.withNewDatabase(exam, node, finding, FixSteps.NONE);
            }
        }
    }
}
