package org.quorate.diagnosis.check.dev;

import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports nodes that cannot connect to qnetd. */
public final class ServerAway extends Check {

    public ServerAway() {
        super("QR-DEV-002", Stage.NETWORK, "The QDevice server (qnetd) is unreachable", """
                A node cannot connect to corosync-qnetd. This has no effect while more than half of the nodes are
                connected to each other. But if the cluster splits evenly, neither partition gets the QDevice's
                vote.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Node> cut = exam.nodes().stream()
                .filter(node -> !obstacle(node).isEmpty() && !exam.isExplained(Subject.device(node.id())))
                .toList();
        if (!cut.isEmpty()) {
            QuorumDevice device = Objects.requireNonNull(cut.getFirst().facts().device());
            Draft draft = exam.report(
                            cut.stream().allMatch(node -> node.facts().isQuorate())
                                    ? Severity.WARNING
                                    : Severity.FAILURE,
                            0,
                            "the QDevice server (qnetd) " + device.host() + " is unreachable")
                    .because(cut.stream()
                            .map(node ->
                                    "from " + node.name() + " to TCP port " + device.port() + ": " + obstacle(node))
                            .toList());
            cut.forEach(node -> draft.explains(Subject.device(node.id())));
            draft.remedy(
                    "Start corosync-qnetd. If it is already running, open that port in the firewalls in between.",
                    "ssh " + Words.quoted("root@" + device.host()) + " systemctl start corosync-qnetd");
        }
    }

    private static String obstacle(Node node) {
        QuorumDevice device = node.facts().device();
        return device == null ? "" : device.obstacle();
    }
}
