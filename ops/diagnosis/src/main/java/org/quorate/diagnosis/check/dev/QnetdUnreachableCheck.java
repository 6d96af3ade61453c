package org.quorate.diagnosis.check.dev;

import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports nodes that cannot connect to qnetd. */
public final class QnetdUnreachableCheck extends HealthCheck {

    public QnetdUnreachableCheck() {
        super("QR-DEV-002", DoctorCheckStage.NETWORK, "The QDevice server (qnetd) is unreachable", """
                A node cannot connect to corosync-qnetd. This has no effect while more than half of the nodes are
                connected to each other. But if the cluster splits evenly, neither partition gets the QDevice's
                vote.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<RespondingNode> cut = exam.nodes().stream()
                .filter(node -> !obstacle(node).isEmpty() && !exam.isExplained(AffectedComponent.device(node.id())))
                .toList();
        if (!cut.isEmpty()) {
            QdeviceFacts device = Objects.requireNonNull(cut.getFirst().facts().device());
            FindingBuilder findingBuilder = exam.report(
                            cut.stream().allMatch(node -> node.facts().isQuorate())
                                    ? Severity.WARNING
                                    : Severity.FAILURE,
                            0,
                            "the QDevice server (qnetd) " + device.host() + " is unreachable")
                    .because(cut.stream()
                            .map(node ->
                                    "from " + node.name() + " to TCP port " + device.port() + ": " + obstacle(node))
                            .toList());
            cut.forEach(node -> findingBuilder.explains(AffectedComponent.device(node.id())));
            String advice =
                    "Start corosync-qnetd. If it is already running, open that port in the firewalls in between.";
            String host = exam.cluster().qnetdHost();
            if (host.isEmpty()) {
                findingBuilder.suggestFix(advice);
            } else {
                findingBuilder.suggestFix(
                        advice, "ssh " + TextFormatting.quoted("root@" + host) + " systemctl start corosync-qnetd");
            }
        }
    }

    private static String obstacle(RespondingNode node) {
        QdeviceFacts device = node.facts().device();
        return device == null ? "" : device.obstacle();
    }
}
