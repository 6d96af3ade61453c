package org.quorate.diagnosis.check.dev;

import java.util.List;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceMessages;
import org.quorate.diagnosis.finding.QnetdConnection;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.qdevice.QdeviceProblemCodes;

/** Reports nodes on which the QDevice's heuristics fail. */
public final class QdeviceHeuristicsCheck extends HealthCheck {

    public QdeviceHeuristicsCheck() {
        super("QR-DEV-010", DoctorCheckStage.MACHINE, "The QDevice's heuristics fail", """
                A command in quorum.device.heuristics fails or times out on the node. In a split, qnetd prefers the
                partition whose heuristics pass. The doctor shows only the names of the commands, because their
                command lines may contain passwords.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            QdeviceFacts device = node.facts().device();
            if (device != null && device.heuristicsFail()) {
                String prefix = "quorum.device.heuristics.";
                List<String> names = node.facts().settings().values().keySet().stream()
                        .filter(key -> key.startsWith(prefix + "exec_"))
                        .map(key -> key.substring(prefix.length()))
                        .sorted()
                        .toList();
                FindingBuilder finding = exam.report(
                                node.facts().isQuorate() ? Severity.WARNING : Severity.FAILURE,
                                node.id(),
                                "the QDevice's heuristics fail on " + node)
                        .because("the last result is Fail; the commands are " + TextFormatting.all(names))
                        .because(
                                QdeviceMessages.problem(
                                                node, SystemdUnitFacts.DEVICE, QdeviceProblemCodes.HEURISTICS_FAILED)
                                        .stream()
                                        .toList());
                if (QnetdConnection.of(node).stream()
                                .allMatch(each -> each.facts().isConnected())
                        && !node.facts().isQuorate()) {
                    finding.explains(AffectedComponent.device(node.id()));
                }
                finding.suggestFix(
                        "Run those commands of corosync.conf as root on that node, and repair what they test, or correct them."
                                + " Each needs the full path of its program, and must exit with 0 within quorum.device.heuristics.timeout.");
            }
        }
    }
}
