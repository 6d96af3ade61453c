package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaClusterState.Ignored;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports what the HA master has not understood. It counts as a risk, because an alert about the past can be folded into another. */
public final class UnknownHaCommandCheck extends HealthCheck {

    public UnknownHaCommandCheck() {
        super("QR-HA-048", DoctorCheckStage.RISK, "The HA master did not understand a request", """
                The master has met a command, an option or a state that this release does not know, usually after an update
                of Proxmox VE. Whoever sent the request was told that it is queued, and its task has ended with OK. Check the
                service that it names, and upgrade Quorate. The finding ends a day after the last such request, or when you
                acknowledge it.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        List<Ignored> all = ha.state().notUnderstood().reversed();
        if (!all.isEmpty()) {
            // The headline has the latest, so that each new request gets an alert.
            exam.report(
                            Severity.WARNING,
                            0,
                            "The HA master did not understand " + all.getFirst().text())
                    .because(all.stream()
                            .map(each -> exam.when(ha.source(), each.atMs()) + ": " + each.text())
                            .toList())
                    .suggestFix(
                            "Check the services with this command, and upgrade Quorate if Proxmox VE has sent the request.",
                            new HaFixCommands(ha).query("status"));
        }
    }
}
