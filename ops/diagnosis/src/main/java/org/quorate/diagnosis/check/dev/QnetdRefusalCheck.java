package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.QnetdProbeResult.Outcome;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.QdeviceFixCommands;
import org.quorate.diagnosis.finding.QdeviceMessages;
import org.quorate.diagnosis.finding.QnetdConnection;
import org.quorate.qdevice.wire.QnetdErrorCode;

/** Reports the error with which qnetd refuses a node. */
public final class QnetdRefusalCheck extends HealthCheck {

    public QnetdRefusalCheck() {
        super("QR-DEV-008", DoctorCheckStage.CONFIGURATION, "qnetd refuses a node", """
                qnetd is reachable, but answers the node's request with an error. It tells clusters apart by name
                only, and requires the same algorithm and tie breaker and distinct node ids from all nodes of one
                name. A second cluster with the same name, such as a clone, therefore locks the first one out.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        QnetdConnection.reportByServer(
                exam,
                each -> each.facts().endedWith(Outcome.ANSWERED)
                        && QdeviceMessages.errorReply(each.node()).isPresent(),
                each -> Observation.symptom(Part.QNETD_ADMISSION.of(each.node().id()))
                        .explains(AffectedComponent.unit(each.node().id(), SystemdUnitFacts.DEVICE))
                        .explains(AffectedComponent.device(each.node().id())),
                server -> server.stream()
                        .collect(Collectors.groupingBy(
                                each -> QdeviceMessages.errorReply(each.node()).orElseThrow(),
                                TreeMap::new,
                                Collectors.toList()))
                        .forEach((error, refused) -> report(exam, error, refused)));
    }

    private static void report(DoctorCheckContext exam, QnetdErrorCode error, List<QnetdConnection> refused) {
        QnetdConnection first = refused.getFirst();
        String cluster = "'" + first.node().facts().settings().text("totem.cluster_name") + "'";
        String reason = switch (error) {
            case DUPLICATE_NODE_ID -> "another client has the same node id in a cluster named " + cluster;
            case ALGORITHM_DIFFERS -> "other clients of the cluster " + cluster + " use another algorithm";
            case TIE_BREAKER_DIFFERS -> "other clients of the cluster " + cluster + " use another tie breaker";
            case INVALID_HEARTBEAT -> "the heartbeat that follows from quorum.device.timeout is outside its limits";
            case UNSUPPORTED_ALGORITHM, UNSUPPORTED_BY_ALGORITHM -> "it cannot use the algorithm for this cluster";
            default ->
                "error " + error.code() + " ("
                        + error.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ')';
        };
        String advice = switch (error) {
            case DUPLICATE_NODE_ID, ALGORITHM_DIFFERS, TIE_BREAKER_DIFFERS ->
                "Look at the client addresses in qnetd's list. If they belong to a second cluster with the same name, give that"
                        + " cluster another qnetd. An old connection of this node ends by itself within a minute.";
            case INVALID_HEARTBEAT ->
                "The heartbeat is 80 % of quorum.device.timeout. Remove that key, or heartbeat_interval_min and heartbeat_interval_max"
                        + " from /etc/default/corosync-qnetd.";
            case UNSUPPORTED_ALGORITHM, UNSUPPORTED_BY_ALGORITHM ->
                "Set quorum.device.net.algorithm to ffsplit or lms; 2nodelms works only with two nodes.";
            default -> "Read the journal of corosync-qnetd on its host, which gives the reason.";
        };
        QnetdConnection.reportFatal(
                        exam,
                        refused,
                        first.title() + " refuses " + QnetdConnection.names(refused) + ": " + reason,
                        List.of())
                .suggestFix(
                        advice, new QdeviceFixCommands(exam).onQnetd(first.server(), read("corosync-qnetd-tool -lv")));
    }
}
