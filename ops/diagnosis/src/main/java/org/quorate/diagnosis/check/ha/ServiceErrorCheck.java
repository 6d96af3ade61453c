package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaClusterState.Service;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HaServiceFailure;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.health.HaServiceVerification;

/** Reports services that their failures keep down, with their own errors. */
public final class ServiceErrorCheck extends HealthCheck {

    public ServiceErrorCheck() {
        super("QR-HA-004", DoctorCheckStage.SERVICE, "An HA service fails", """
                The service does not start, fails its health check, keeps exiting, or could not be stopped. The finding
                quotes the error of the unit, the agent or the check on each node. A unit, an address or an OCF resource
                is tried again until it works, unless its stop has failed. In all other cases the state error lasts: the
                manager no longer touches the service, and does not recover it if its node fails. Fix the cause. Then
                run 'ha-manager cleanup', or request the state disabled, which clears the error, and after that the
                state started.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (Service service : ha.state().services()) {
            List<HaServiceFailure> failures = HaServiceFailure.all(ha, service);
            if (HaServiceFailure.areOngoing(ha, service, failures)) {
                report(exam, ha, service, failures);
            }
        }
    }

    private static void report(
            DoctorCheckContext exam, HaOverview ha, Service service, List<HaServiceFailure> failures) {
        HaFixCommands commands = new HaFixCommands(ha);
        FindingBuilder finding = exam.report(
                        Severity.FAILURE,
                        0,
                        failures.isEmpty()
                                ? "HA has given up on " + service.id()
                                : service.id()
                                        + (service.running() && !ha.isRestarting(service)
                                                ? " keeps failing "
                                                : " has failed ")
                                        + HaServiceFailure.summary(ha, service.id(), failures))
                .because(service.id() + " is in the state " + service.state() + " on " + ha.title(service.node()))
                .because(HaServiceFailure.evidence(exam, ha, service, failures))
                .because(failures.isEmpty() ? HaServiceVerification.complaints(ha, service) : List.of());
        HaServiceFailure.link(ha, finding, service, failures);
        String repair = failures.stream()
                .findFirst()
                .flatMap(first -> first.context(ha, service.id()).fullFileSystem())
                .map(full -> "Free some space on " + full.mount() + ". ")
                .orElse(service.needsOperator() ? "Fix the cause. " : "Fix the cause on each node. ");
        finding.suggestFix(
                repair + advice(service) + " This command shows more.",
                failures.isEmpty()
                        ? commands.explain(service.id())
                        : commands.journal(failures.getFirst().node(), service.id()));
    }

    private static String advice(Service service) {
        String word = HaFixCommands.word(service);
        if (!service.needsOperator()) {
            return "HA tries again by itself, or at once after 'quorate ha-manager cleanup " + word + "'.";
        }
        return "If the error remains, run 'quorate ha-manager cleanup " + word
                + "'. With the master of Proxmox VE, run 'quorate ha-manager set " + word
                + " --state disabled', wait until the service is shown as disabled, and set the state to started.";
    }
}
