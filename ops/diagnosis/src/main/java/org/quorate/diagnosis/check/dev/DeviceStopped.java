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

/** A quorum device does not run. */
public final class DeviceStopped extends Check {

    public DeviceStopped() {
        super("QR-DEV-001", Stage.SERVICE, "A quorum device does not run", """
                corosync.conf has a quorum device, and none is registered at this node's engine. Its vote is missing
                there, and the server cannot count the node.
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
                                "the quorum device of " + node + " does not run")
                        .because(node.facts()
                                .unit(Unit.DEVICE)
                                .map(unit -> StoppedServices.state(exam, node, unit))
                                .orElse("none is registered at its engine"))
                        .explains(Subject.device(node.id()))
                        .remedy("Start it.", exam.commands().on(node.id(), "systemctl restart corosync-qdevice"));
            }
        }
    }
}
