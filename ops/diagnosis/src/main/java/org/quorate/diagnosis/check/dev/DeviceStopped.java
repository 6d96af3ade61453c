package org.quorate.diagnosis.check.dev;

import org.quorate.diagnosis.check.svc.StoppedServices;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a node on which the configured QDevice is not running. */
public final class DeviceStopped extends Check {

    public DeviceStopped() {
        super("QR-DEV-001", Stage.SERVICE, "corosync-qdevice is not running", """
                corosync.conf configures a QDevice, but none is registered with corosync on this node. The node
                lacks the QDevice's vote, and qnetd cannot count the node.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Ring ring = node.facts().ring();
            boolean isMissing = ring != null
                    && ring.votes() != null
                    && ring.settings().hasDevice()
                    && !ring.votes().flags().contains("device_alive");
            boolean isStarting = node.facts()
                    .unit(Unit.DEVICE)
                    .filter(unit -> unit.result().equals("success")
                            && !unit.state().equals("inactive")
                            && unit.ageMs() < 15_000)
                    .isPresent();
            boolean runs = node.facts()
                    .unit(Unit.DEVICE)
                    .map(Unit::isActive)
                    .orElse(ring != null
                            && ring.votes() != null
                            && ring.votes().flags().contains("device_registered"));
            if (isMissing && !isStarting && !runs && !exam.isExplained(Subject.conf(node.id()))) {
                exam.report(
                                node.facts().isQuorate() ? Severity.WARNING : Severity.FAILURE,
                                node.id(),
                                "corosync-qdevice is not running on " + node)
                        .because(node.facts()
                                .unit(Unit.DEVICE)
                                .map(unit -> StoppedServices.state(exam, node, unit))
                                .orElse("no QDevice is registered with corosync on that node"))
                        .explains(Subject.device(node.id()))
                        .remedy(
                                "Start corosync-qdevice.",
                                exam.commands().on(node.id(), "systemctl restart corosync-qdevice"));
            }
        }
    }
}
