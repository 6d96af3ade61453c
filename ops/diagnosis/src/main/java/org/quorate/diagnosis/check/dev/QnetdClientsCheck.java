package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SuspectFirewallRule;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceFixCommands;
import org.quorate.diagnosis.finding.Severity;

/** Reports the clusters and nodes that a working qnetd does not serve, and a firewall rule that may be the cause. */
public final class QnetdClientsCheck extends HealthCheck {

    public QnetdClientsCheck() {
        super("QR-DEV-018", DoctorCheckStage.MACHINE, "Nodes are not connected to this qnetd", """
                qnetd works, but no cluster is connected, nodes of a cluster are missing, or a cluster gets no vote.
                If a rule of this machine's firewall may drop the port, the finding names it. Otherwise the cause
                is on the nodes or on the way, and 'quorate doctor' on a node finds it.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            QnetdFacts qnetd = node.facts().usedQnetd();
            if (qnetd != null && qnetd.daemon() == QdeviceFacts.Daemon.ANSWERS) {
                examine(exam, node, qnetd);
            }
        }
    }

    private static void examine(DoctorCheckContext exam, RespondingNode node, QnetdFacts qnetd) {
        String askThere = "Run 'quorate doctor' on a node of that cluster.";
        List<String> absent = qnetd.absent().stream()
                .map(name -> "the cluster '" + name + "' has a certificate from this qnetd, but is not connected")
                .toList();
        boolean lacksNodes = qnetd.clusters().isEmpty()
                || qnetd.clusters().stream().anyMatch(each -> !each.missing().isEmpty());
        if (lacksNodes && !qnetd.rules().isEmpty()) {
            SuspectFirewallRule rule = qnetd.rules().getFirst();
            exam.report(
                            qnetd.clusters().isEmpty() ? Severity.FAILURE : Severity.WARNING,
                            node.id(),
                            "the firewall on " + node + " blocks qnetd's TCP port " + qnetd.port())
                    .about(Part.QNETD_CLIENTS.of(node.id()))
                    .because(rule.quote())
                    .because(qnetd.clusters().isEmpty() ? "no cluster is connected" : "nodes are missing")
                    .suggestFix(
                            "Allow that port, and make the change permanent in the firewall's configuration.",
                            QdeviceFixCommands.allow(rule, qnetd.port())
                                    .on(node.id())
                                    .losing("the firewall's protection of that port, for all source addresses"));
        } else if (qnetd.clusters().isEmpty()) {
            exam.report(Severity.WARNING, node.id(), "no cluster is connected to qnetd on " + node)
                    .about(Part.QNETD_CLIENTS.of(node.id()))
                    .because("it listens on " + qnetd.address() + ':' + qnetd.port())
                    .because(
                            absent.isEmpty() && qnetd.store() != null
                                    ? List.of("its CA has signed no cluster's certificate")
                                    : absent)
                    .suggestFix(
                            absent.isEmpty()
                                    ? "Set up a QDevice: 'quorate qnetd invite CLUSTER' prints a join token. If qnetd was reinstalled, it has a new CA,"
                                            + " and its clusters must be set up again; 'quorate doctor' on one of their nodes prints the command."
                                    : askThere);
        } else if (!absent.isEmpty()) {
            exam.report(Severity.NOTE, node.id(), "qnetd on " + node + " knows clusters that are not connected")
                    .about(Part.QNETD_CLIENTS.of(node.id()))
                    .because(absent)
                    .suggestFix(
                            askThere
                                    + " A cluster that no longer uses this qnetd is listed while its cluster-NAME.crt is in the store.");
        }
        qnetd.clusters().stream()
                .filter(cluster -> !cluster.isWell())
                .forEach(cluster -> report(exam, node, cluster, askThere));
    }

    private static void report(
            DoctorCheckContext exam, RespondingNode node, QnetdFacts.Cluster cluster, String askThere) {
        String name = "the cluster '" + cluster.name() + "'";
        String headline;
        if (cluster.listsDiffer()) {
            headline =
                    "the clients of " + name + " report different node lists to qnetd: two clusters may have that name";
        } else if (cluster.missing().isEmpty()) {
            headline = "qnetd gives no vote to " + name;
        } else {
            headline = (cluster.missing().size() == 1 ? "node " : "nodes ") + TextFormatting.all(cluster.missing())
                    + " of " + name + (cluster.missing().size() == 1 ? " is" : " are") + " not connected to qnetd";
        }
        exam.report(Severity.WARNING, node.id(), headline)
                .about(Part.QNETD_CLIENTS.of(node.id()))
                .because("the connected node ids are " + TextFormatting.all(cluster.connected()))
                .suggestFix(
                        askThere + " qnetd's list shows the address and the vote of each client.",
                        read("corosync-qnetd-tool -lv").on(node.id()));
    }
}
