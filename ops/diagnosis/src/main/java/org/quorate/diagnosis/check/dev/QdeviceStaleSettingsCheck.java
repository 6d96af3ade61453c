package org.quorate.diagnosis.check.dev;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdConnectionFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceMessages;
import org.quorate.diagnosis.finding.QnetdConnection;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.TieBreaker;

/** Reports a QDevice that runs with other settings than corosync.conf has. */
public final class QdeviceStaleSettingsCheck extends HealthCheck {

    public QdeviceStaleSettingsCheck() {
        super(
                "QR-DEV-009",
                DoctorCheckStage.STANDSTILL,
                "A change of the QDevice's settings has not taken effect",
                """
                corosync-qdevice reads quorum.device.net only when it starts. It still uses an earlier server,
                algorithm or tie breaker. qnetd refuses a node with the new algorithm or tie breaker as long as
                a node with the old one is connected.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<RespondingNode> stale = exam.nodes().stream()
                .filter(node -> !differences(node).isEmpty())
                .toList();
        if (stale.isEmpty()) {
            return;
        }
        FindingBuilder finding = exam.report(
                Severity.WARNING,
                stale.size() == 1 ? stale.getFirst().id() : 0,
                "corosync-qdevice on " + TextFormatting.all(stale)
                        + " was not restarted after a change of corosync.conf");
        stale.forEach(node -> finding.because(differences(node)));
        exam.nodes().stream()
                .filter(node -> stale.contains(node)
                        || QdeviceMessages.errorReply(node)
                                .filter(error -> error == QnetdErrorCode.ALGORITHM_DIFFERS
                                        || error == QnetdErrorCode.TIE_BREAKER_DIFFERS)
                                .isPresent())
                .forEach(node -> finding.explains(Part.QNETD_ADMISSION.of(node.id()))
                        .explains(AffectedComponent.device(node.id()))
                        .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.DEVICE)));
        finding.suggestFix(
                "Restart corosync-qdevice there, while all nodes are online.",
                FixSteps.all(stale.stream()
                        .map(node ->
                                Systemctl.RESTART.of(SystemdUnitFacts.DEVICE).on(node.id()))));
    }

    private static List<String> differences(RespondingNode node) {
        CorosyncSettings written = node.facts().written();
        QdeviceFacts device = node.facts().device();
        // A restart would not help before corosync has loaded the file, because the QDevice reads cmap.
        if (device == null
                || device.daemon() != QdeviceFacts.Daemon.ANSWERS
                || Stream.of("host", "port", "second_host", "second_port", "algorithm", "tie_breaker")
                        .map(key -> "quorum.device.net." + key)
                        .anyMatch(key -> !written.text(key)
                                .equals(node.facts().settings().text(key)))) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (QnetdConnection connection : QnetdConnection.of(node)) {
            QnetdConnectionFacts.Session session = connection.facts().session();
            compare(
                    lines,
                    node,
                    session == null ? "no such server" : session.server(),
                    connection.facts().host() + ':' + connection.facts().port());
            if (session != null && connection.server() == 0) {
                compare(
                        lines,
                        node,
                        session.algorithm(),
                        algorithm(written.text("quorum.device.net.algorithm")).toString());
                compare(lines, node, session.tieBreaker(), tieBreaker(written));
            }
        }
        return lines;
    }

    private static void compare(List<String> lines, RespondingNode node, String running, String written) {
        if (!running.equals(written)) {
            lines.add(node.name() + " runs with '" + running + "', but corosync.conf says '" + written + "'");
        }
    }

    private static QnetAlgorithmType algorithm(String name) {
        return switch (name) {
            case "test" -> QnetAlgorithmType.TEST;
            case "lms" -> QnetAlgorithmType.LMS;
            case "2nodelms" -> QnetAlgorithmType.TWO_NODE_LMS;
            default -> QnetAlgorithmType.FFSPLIT;
        };
    }

    private static String tieBreaker(CorosyncSettings written) {
        String key = "quorum.device.net.tie_breaker";
        if (written.number(key) != 0) {
            return TieBreaker.named((int) written.number(key)).toString();
        }
        return (written.text(key).equals("highest") ? TieBreaker.HIGHEST : TieBreaker.LOWEST).toString();
    }
}
