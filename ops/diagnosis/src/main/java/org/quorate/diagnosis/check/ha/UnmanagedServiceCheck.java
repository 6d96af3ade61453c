package org.quorate.diagnosis.check.ha;

import java.time.Duration;
import java.util.List;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.status.ServiceState;

/** Reports services that have stayed in the state {@code freeze} for longer than a restart takes. */
public final class UnmanagedServiceCheck extends HealthCheck {
    private static final Duration LONG = Duration.ofMinutes(10);

    public UnmanagedServiceCheck() {
        super("QR-HA-005", DoctorCheckStage.CONSEQUENCE, "HA services have been unmanaged for a long time", """
                The services of a node are unmanaged (state freeze) while its HA daemons restart, or while it reboots. This node has not come
                back for ten minutes. Such a service is not recovered on another node by itself. Start the node and its HA daemons. If
                the node will not come back, power it off and run 'ha-manager confirm-off' for it.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        if (ha.state().isDisarmed()) {
            return;
        }
        for (HaClusterState.Node node : ha.state().nodes()) {
            List<HaClusterState.Service> unmanaged = ha.state().in(ServiceState.FREEZE).stream()
                    .filter(service -> service.node().equals(node.name()))
                    .toList();
            long ageMs = ha.ageMs(node.name(), node.lrmMs());
            if (unmanaged.isEmpty() || node.lrmMs() == 0 || ageMs < LONG.toMillis()) {
                continue;
            }
            exam.report(
                            ha.isMember(node.name()) ? Severity.WARNING : Severity.FAILURE,
                            ha.id(node.name()),
                            "HA does not recover the unmanaged services of " + ha.title(node.name()))
                    .because("in the state freeze: " + HaFixCommands.some(unmanaged))
                    .because("its LRM last wrote its status " + TextFormatting.duration(ageMs) + " ago, in the mode "
                            + node.mode())
                    .suggestFix(
                            "Start the node and its HA daemons. The master then manages the services again.",
                            new HaFixCommands(ha).startDaemons(node.name()));
        }
    }
}
