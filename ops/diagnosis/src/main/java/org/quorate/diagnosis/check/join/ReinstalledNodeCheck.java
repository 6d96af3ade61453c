package org.quorate.diagnosis.check.join;

import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_QUORUM;

import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a listed node whose machine no longer knows the cluster. */
public final class ReinstalledNodeCheck extends HealthCheck {

    public ReinstalledNodeCheck() {
        super("QR-JOIN-005", DoctorCheckStage.IDENTITY, "A listed node was reinstalled or separated", """
                The machine at the node's address has neither a corosync.conf nor the cluster's /etc/pve, but the cluster still lists
                the node and expects its vote. Copying corosync.conf there is not enough, and can replace the cluster's files. 'pvecm
                replace' on that machine makes it the node again, with its guests.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        NodeFacts own = exam.cluster().own().facts();
        for (NodeQueryResult node : exam.cluster().answers()) {
            NodeFacts facts = node.facts();
            boolean isAlone = facts == null
                    ? node.failure().startsWith(NodeQueryResult.CLAIMS_NO_CLUSTER) && own.tree() != null
                    : facts.hasNoCluster()
                            && (facts.tree() == null
                                    ? own.tree() != null
                                    : facts.tree().isLocal());
            if (!isAlone || own.settings().node(node.id()).isEmpty()) {
                continue;
            }
            exam.report(
                            Severity.FAILURE,
                            node.id(),
                            exam.cluster().title(node.id())
                                    + " was reinstalled or separated, but the cluster still lists it")
                    .because("the machine at its address, " + (facts == null ? node.address() : facts.host())
                            + ", has no corosync.conf, and none of the cluster's files")
                    .explains(AffectedComponent.node(node.id()))
                    .infers(AffectedComponent.conf(node.id()))
                    .explains(AffectedComponent.files(node.id()))
                    .explains(AffectedComponent.port(node.id()))
                    .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.ENGINE))
                    .suggestFix(
                            "To bring it back, run 'pvecm replace --invite -' there with the token that this command prints."
                                    + " If it has left for good, remove it from the node list instead.",
                            FixTool.QUORATE
                                    .change("quorate pvecm invite", NEEDS_QUORUM)
                                    .onlyIf(own.isTreeWritable())
                                    .losing(
                                            "nothing, if the token stays secret; it admits one machine for 30 minutes"));
        }
    }
}
