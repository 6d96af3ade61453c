package org.quorate.diagnosis.check.node;

import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a node that could not be queried , so that its functions cannot be verified. */
public final class NodeQueryFailedCheck extends HealthCheck {

    public NodeQueryFailedCheck() {
        super("QR-NODE-010", DoctorCheckStage.RISK, "A node could not be queried", """
                Every node must report its state, either through the quorate-api service or over ssh as root. The service has TCP port
                8006, or 5999 on Proxmox VE. Problems that are visible only on that node remain unknown. A node that only answers too
                late is reported with --cluster, and is otherwise listed as unknown. For a node without Quorate, acknowledge the
                warning.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (NodeQueryResult nodeQueryResult : exam.cluster().answers()) {
            long id = nodeQueryResult.id();
            boolean isExcused = nodeQueryResult.failure().equals(NodeQueryResult.NOT_QUERIED)
                    || (!exam.everyNodeMustAnswer() && (nodeQueryResult.isLate() || nodeQueryResult.unproven()));
            if (nodeQueryResult.facts() == null && !isExcused) {
                long own = exam.cluster().own().id();
                if (exam.isOut(own)) {
                    exam.dependency(Part.QUORUM.of(own), Part.QUERY.of(id));
                }
                FindingBuilder finding = exam.report(
                                Severity.WARNING,
                                nodeQueryResult.id(),
                                exam.cluster().title(nodeQueryResult.id()) + " could not be queried")
                        .about(Part.QUERY.of(id))
                        .onlyWhenSettled()
                        .because(nodeQueryResult.failure());
                if (nodeQueryResult.unproven()) {
                    finding.suggestFix(
                            "Log in on that node, and run 'quorate doctor' as root. It may have another authkey,"
                                    + " or another program may answer on its port.");
                } else if (nodeQueryResult.isLate()) {
                    // A service that has just started, on that node or on this one, can miss the deadline.
                    finding.suggestFix(
                            "Run the doctor again, because a busy or restarted node answers late."
                                    + " If this persists, check that the node's system disk does not hang, that quorate-api runs there, and that its TCP port is open (8006, or 5999 on Proxmox VE).");
                } else {
                    finding.suggestFix(
                            "At that node's console, run 'quorate doctor'. quorate-api must run there, and its TCP port (8006, or 5999 on Proxmox VE) must be open.");
                }
            }
        }
    }
}
