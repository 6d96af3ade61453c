package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.CommandRisk;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports services that the manager has given up on. */
public final class ServiceErrorCheck extends HealthCheck {
    private static final int MAX_LINES = 10;

    public ServiceErrorCheck() {
        super("QR-HA-004", DoctorCheckStage.CONSEQUENCE, "An HA service is in the error state", """
                The service could not be started on any node that was tried, or could not be stopped. A unit, an address or an OCF
                resource is tried again until it works, unless its stop has failed. In all other cases the manager no longer touches the
                service, and does not recover it if its node fails. Find and fix the cause. Then run 'ha-manager cleanup', or request the
                state disabled, which clears the error, and after that the state started.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        List<HaClusterState.Service> failed = ha.state().in("error");
        if (failed.isEmpty()) {
            return;
        }
        String first = HaFixCommands.word(failed.getFirst());
        exam.report(Severity.FAILURE, 0, "HA has given up on " + HaFixCommands.some(failed))
                .because(failed.stream()
                        .limit(MAX_LINES)
                        .map(service -> service.id() + " is in the state error on " + ha.title(service.node()))
                        .toList())
                .suggestFix(
                        "Fix the cause, which the journal of that node shows. If the error remains, run 'quorate ha-manager cleanup "
                                + first
                                + "'. With the master of Proxmox VE or of an earlier release, run 'quorate ha-manager set "
                                + first
                                + " --state disabled', wait until the service is shown as disabled, and set the state to started. This command shows what has failed.",
                        CommandRisk.ONLY_READS,
                        new HaFixCommands(ha).haManager("explain " + first));
    }
}
