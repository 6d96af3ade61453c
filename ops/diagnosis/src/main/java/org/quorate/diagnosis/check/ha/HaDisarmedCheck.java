package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports that an operator has disarmed HA. */
public final class HaDisarmedCheck extends HealthCheck {

    public HaDisarmedCheck() {
        super("QR-HA-011", DoctorCheckStage.RISK, "HA is disarmed", """
                An operator has run 'quorate ha-manager crm-command disarm-ha'. The nodes release their watchdogs, so that work on the
                network resets none of them. Meanwhile no service is started, moved or recovered. Arm HA again when the work is done.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        if (ha.state().isDisarmed()) {
            FindingBuilder finding = exam.report(
                            Severity.WARNING,
                            0,
                            "HA is " + ha.state().disarm() + ", so no service is recovered if its node fails")
                    .because("HA has " + TextFormatting.count(ha.state().serviceCount(), "service"));
            ha.state().services().forEach(service -> finding.explains(AffectedComponent.haService(service.id())));
            finding.suggestFix(
                    "Arm HA when the work on the cluster is done.",
                    new HaFixCommands(ha)
                            .change(FixTool.QUORATE, "crm-command arm-ha")
                            .losing("a node that loses quorum afterwards, because its watchdog resets it"));
        }
    }
}
