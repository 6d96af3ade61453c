package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceMessages;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;
import org.quorate.diagnosis.finding.UnitCommands;

/** Reports a node on which the configured QDevice is not installed, not running, or hangs. */
public final class QdeviceStoppedCheck extends HealthCheck {

    public QdeviceStoppedCheck() {
        super("QR-DEV-001", DoctorCheckStage.SERVICE, "corosync-qdevice is not running", """
                corosync.conf configures a QDevice, but on this node it is not installed, is stopped, fails or hangs.
                The node lacks the QDevice's vote, and qnetd cannot count the node.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            RingFacts ring = node.facts().ring();
            if (ring == null
                    || ring.votes() == null
                    || !ring.settings().hasDevice()
                    || QdeviceStartingCheck.isStarting(node)) {
                continue;
            }
            QdeviceFacts device = node.facts().device();
            QdeviceFacts.Daemon daemon = device != null ? device.daemon() : null;
            Optional<SystemdUnitFacts> unit = node.facts().unit(SystemdUnitFacts.DEVICE);
            boolean runs = unit.map(SystemdUnitFacts::isActive)
                    .orElse(ring.votes().flags().contains("device_registered"));
            // corosync takes a QDevice that has died for alive until its timeout has passed.
            boolean isAlive = ring.votes().flags().contains("device_alive")
                    && (runs || daemon != QdeviceFacts.Daemon.NOT_RUNNING);
            if (!isAlive && daemon != QdeviceFacts.Daemon.ANSWERS && (!runs || daemon == QdeviceFacts.Daemon.SILENT)) {
                report(exam, node, unit, daemon);
            }
        }
    }

    private static void report(
            DoctorCheckContext exam,
            RespondingNode node,
            Optional<SystemdUnitFacts> unit,
            QdeviceFacts.@Nullable Daemon daemon) {
        boolean isMasked = unit.filter(SystemdUnitFacts::masked).isPresent();
        boolean keepsFailing = !isMasked && QdeviceMessages.keepsFailing(node, SystemdUnitFacts.DEVICE);
        String state = switch (daemon) {
            case NOT_INSTALLED -> "is not installed";
            case SILENT -> "hangs";
            case null, default -> keepsFailing ? "keeps failing" : "is not running";
        };
        FindingBuilder finding = exam.report(
                        node.facts().isQuorate() ? Severity.WARNING : Severity.FAILURE,
                        node.id(),
                        "corosync-qdevice " + state + " on " + node)
                .because(unit.map(each ->
                                UnitCommands.state(exam, node, each) + (each.enabled() ? "" : ", and is not enabled"))
                        .orElse("no QDevice is registered with corosync on that node"))
                .because(keepsFailing ? QdeviceMessages.quote(node, SystemdUnitFacts.DEVICE) : List.of())
                .explains(AffectedComponent.device(node.id()))
                .about(AffectedComponent.unit(node.id(), SystemdUnitFacts.DEVICE));
        if (daemon == QdeviceFacts.Daemon.NOT_INSTALLED) {
            finding.suggestFix(
                    "Install the package corosync-qdevice there. Then run the doctor again, because the node also needs the certificates.");
        } else if (keepsFailing && daemon != QdeviceFacts.Daemon.SILENT) {
            finding.suggestFix(
                    "Remove the cause that it names; another start would fail in the same way.",
                    read("journalctl -n 20 -u corosync-qdevice").on(node.id()));
        } else {
            FixStep before = Systemctl.UNMASK
                    .of(SystemdUnitFacts.DEVICE)
                    .onlyIf(isMasked)
                    .then(
                            Systemctl.THAW
                                    .of(SystemdUnitFacts.DEVICE)
                                    .onlyIf(unit.filter(SystemdUnitFacts::frozen)
                                            .isPresent()),
                            Systemctl.ENABLE
                                    .of(SystemdUnitFacts.DEVICE)
                                    .onlyIf(unit.filter(each -> !each.enabled()).isPresent()));
            finding.suggestFix(
                    daemon == QdeviceFacts.Daemon.SILENT ? "Restart corosync-qdevice." : "Start corosync-qdevice.",
                    before.then(Systemctl.RESTART.of(SystemdUnitFacts.DEVICE)).on(node.id()));
        }
    }
}
