package org.quorate.diagnosis.check.dev;

import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a running QDevice or qnetd that would not start at the next boot. */
public final class QdeviceNotEnabledCheck extends HealthCheck {

    public QdeviceNotEnabledCheck() {
        super("QR-DEV-015", DoctorCheckStage.RISK, "The QDevice or qnetd does not start at boot", """
                The service is running, but its unit is not enabled, so the QDevice's vote is missing after the next
                reboot.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            // Where corosync is started by hand, as is usual with Pacemaker, the QDevice is too.
            if (node.facts().settings().hasDevice()
                    && node.facts()
                            .unit(SystemdUnitFacts.ENGINE)
                            .filter(SystemdUnitFacts::enabled)
                            .isPresent()) {
                examine(exam, node, SystemdUnitFacts.DEVICE);
            }
            QnetdFacts qnetd = node.facts().qnetd();
            if (qnetd != null && qnetd.clusterCount() > 0) {
                examine(exam, node, QnetdFacts.UNIT);
            }
        }
    }

    private static void examine(DoctorCheckContext exam, RespondingNode node, String name) {
        node.facts()
                .unit(name)
                .filter(unit -> unit.isActive() && !unit.enabled())
                .ifPresent(unit -> exam.report(
                                Severity.WARNING, node.id(), name + " on " + node + " does not start at boot")
                        .because(name + ".service is running, but is not enabled")
                        .suggestFix(
                                "Enable the unit.",
                                FixSteps.unmask(unit)
                                        .then(Systemctl.ENABLE.of(name))
                                        .on(node.id())));
    }
}
