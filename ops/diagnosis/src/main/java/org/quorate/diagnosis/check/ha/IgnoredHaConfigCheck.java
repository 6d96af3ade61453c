package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports HA files that cannot be read, and sections and rules that have no effect. */
public final class IgnoredHaConfigCheck extends HealthCheck {

    public IgnoredHaConfigCheck() {
        super("QR-HA-009", DoctorCheckStage.RISK, "Part of the HA configuration is ignored", """
                A file in /etc/pve/ha, a setting of datacenter.cfg or a node's lrm_status cannot be parsed, or a rule contradicts
                another rule. A damaged section keeps its last good configuration, so changes to it have no effect. A rule
                without one, or in conflict, is dropped as a whole, so services may run where it forbids. Correct the file in
                an editor, or change a conflicting rule with 'quorate ha-manager rules set'.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        List<String> problems = ha.state().problems();
        if (!problems.isEmpty()) {
            exam.report(Severity.WARNING, 0, "HA ignores part of its files: " + problems.getFirst())
                    .because(problems)
                    .suggestFix(
                            "Correct the files, or remove the rules that conflict. This command lists the rules.",
                            new HaFixCommands(ha).query("rules config"));
        }
    }
}
