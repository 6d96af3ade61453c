package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.QnetdProbeResult.Outcome;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceMessages;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;
import org.quorate.diagnosis.finding.UnitCommands;

/** Reports a qnetd that is set up on this machine and does not serve. */
public final class QnetdStoppedCheck extends HealthCheck {

    public QnetdStoppedCheck() {
        super("QR-DEV-017", DoctorCheckStage.SERVICE, "qnetd does not work on this machine", """
                corosync-qnetd is set up on this machine, but is stopped, fails, hangs, or listens only on the
                loopback address. No cluster gets its vote.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            QnetdFacts qnetd = node.facts().usedQnetd();
            if (qnetd != null) {
                examine(exam, node, qnetd);
            }
        }
    }

    private static void examine(DoctorCheckContext exam, RespondingNode node, QnetdFacts qnetd) {
        QnetdProbeResult probe = qnetd.probe();
        Outcome outcome = probe == null ? null : probe.outcome();
        String test = "a test connection to TCP port " + qnetd.port() + ": " + (probe == null ? "" : probe.detail());
        FixStep journal = read("journalctl -n 20 -u corosync-qnetd").on(node.id());
        if (qnetd.daemon() == QdeviceFacts.Daemon.SILENT && outcome != Outcome.ANSWERED) {
            report(exam, node, "hangs")
                    .because(test)
                    .suggestFix(
                            "Restart it.", Systemctl.RESTART.of(QnetdFacts.UNIT).on(node.id()));
        } else if (qnetd.daemon() == QdeviceFacts.Daemon.ANSWERS) {
            if (qnetd.address().matches("127\\..*|::1|localhost")) {
                report(exam, node, "listens only on " + qnetd.address())
                        .suggestFix(
                                "Remove the option -l from /etc/default/corosync-qnetd, and restart corosync-qnetd.");
            } else if (outcome != Outcome.ANSWERED && qnetd.rules().isEmpty()) {
                report(exam, node, "is running, but does not answer on its port")
                        .because(test)
                        .suggestFix(
                                "Read its journal. It may have reached its limit of clients (-m), or a firewall may block the port.",
                                journal);
            }
        } else if (qnetd.daemon() != QdeviceFacts.Daemon.SILENT) {
            reportStopped(exam, node, qnetd, outcome != null && !outcome.isBeforeTcp(), journal);
        }
    }

    private static void reportStopped(
            DoctorCheckContext exam, RespondingNode node, QnetdFacts qnetd, boolean isPortTaken, FixStep journal) {
        Optional<SystemdUnitFacts> unit = node.facts().unit(QnetdFacts.UNIT);
        boolean keepsFailing = QdeviceMessages.keepsFailing(node, QnetdFacts.UNIT);
        String state = keepsFailing ? "keeps failing" : "is not running";
        FindingBuilder finding = report(
                        exam,
                        node,
                        isPortTaken ? "cannot run, because another program has TCP port " + qnetd.port() : state)
                .because(unit.map(each -> UnitCommands.state(exam, node, each)).stream()
                        .toList())
                .because(keepsFailing ? QdeviceMessages.quote(node, QnetdFacts.UNIT) : List.of());
        if (isPortTaken) {
            finding.suggestFix(
                    "Stop that program, or move it to another port.",
                    read("ss -ltnp sport = " + qnetd.port()).on(node.id()));
        } else if (keepsFailing) {
            finding.suggestFix(
                    "Remove the cause that it names; another start would fail in the same way. Its options are in"
                            + " /etc/default/corosync-qnetd.",
                    journal);
        } else {
            finding.suggestFix(
                    "Start it. If this machine is no longer meant to be a qnetd, move /etc/corosync/qnetd away instead.",
                    unit.map(FixSteps::unmask)
                            .orElse(FixSteps.NONE)
                            .then(Systemctl.ENABLE_NOW.of(QnetdFacts.UNIT))
                            .on(node.id()));
        }
    }

    private static FindingBuilder report(DoctorCheckContext exam, RespondingNode node, String state) {
        return exam.report(Severity.FAILURE, node.id(), "corosync-qnetd on " + node + ' ' + state)
                .about(AffectedComponent.unit(node.id(), QnetdFacts.UNIT));
    }
}
