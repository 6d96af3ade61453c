package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.QdeviceFixCommands;
import org.quorate.diagnosis.finding.QnetdConnection;
import org.quorate.diagnosis.finding.Severity;

/** Reports a QDevice that lacks a connection or a vote for which no other check has found the cause. */
public final class QdeviceNoVoteCheck extends HealthCheck {

    public QdeviceNoVoteCheck() {
        super("QR-DEV-013", DoctorCheckStage.SYMPTOM, "The QDevice is running, but does not vote", """
                qnetd answers the doctor's test connection, but the QDevice is not connected to it, or is connected
                and gets no vote although no other partition has it. qnetd's journal and its list of clients show
                that end.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        QdeviceFixCommands commands = new QdeviceFixCommands(exam);
        QnetdConnection.reportByServer(
                exam,
                each -> each.facts().session() != null && !each.facts().isConnected(),
                QdeviceNoVoteCheck::observe,
                cut -> {
                    QnetdConnection first = cut.getFirst();
                    QnetdProbeResult probe = first.facts().probe();
                    boolean isTrusted = probe != null
                            && probe.certificate() != null
                            && probe.certificate().trusted();
                    QnetdConnection.reportFatal(
                                    exam,
                                    cut,
                                    "the QDevice on " + QnetdConnection.names(cut) + " is not connected, although "
                                            + first.title() + " answers",
                                    isTrusted
                                            ? List.of("qnetd's certificate is from the CA that the node trusts")
                                            : List.of())
                            .suggestFix(
                                    "The QDevice retries every few seconds. If this lasts, read qnetd's journal, and check the clock of its host:"
                                            + " qnetd refuses a certificate that is not valid by that clock.",
                                    commands.onQnetd(
                                            first.server(), read("'date; journalctl -n 20 -u corosync-qnetd'")));
                });
        boolean votesElsewhere = exam.nodes().stream()
                .anyMatch(node ->
                        node.facts().castsQdeviceVote() && !exam.cluster().isIn(node.id()));
        List<QnetdConnection> withoutVote = QnetdConnection.all(exam).stream()
                .filter(each -> each.server() == 0
                        && each.facts().session() != null
                        && !votesElsewhere
                        && shouldVote(exam, each.node()))
                .toList();
        exam.reportTogether(withoutVote, QdeviceNoVoteCheck::observe, denied -> {
            FindingBuilder finding = exam.report(
                            denied.getFirst().node().facts().isQuorate() ? Severity.WARNING : Severity.FAILURE,
                            0,
                            denied.getFirst().title() + " is connected, but gives no vote to "
                                    + QnetdConnection.names(denied))
                    .because("no other node that has answered has the vote");
            denied.forEach(each ->
                    finding.explains(AffectedComponent.device(each.node().id())));
            finding.suggestFix(
                    "See to whom qnetd gives the vote (ACK). A node that is cut off from this one may have it, or a second cluster"
                            + " with the same name. qnetd also waits while its clients report different node lists.",
                    commands.onQnetd(0, read("corosync-qnetd-tool -lv")));
        });
    }

    private static Observation observe(QnetdConnection connection) {
        return Observation.inference(AffectedComponent.device(connection.node().id()));
    }

    /** With ffsplit, a partition with less than half of the nodes never gets the vote. */
    private static boolean shouldVote(DoctorCheckContext exam, RespondingNode node) {
        RingFacts ring = node.facts().ring();
        return ring != null
                && ring.votes() != null
                && !node.facts().castsQdeviceVote()
                && exam.cluster().isIn(node.id())
                && QnetdConnection.of(node).stream()
                        .allMatch(each -> each.facts().isConnected())
                && (2 * ring.members().size() >= ring.settings().nodes().size()
                        || ring.settings().text("quorum.device.net.algorithm").equals("lms"));
    }
}
