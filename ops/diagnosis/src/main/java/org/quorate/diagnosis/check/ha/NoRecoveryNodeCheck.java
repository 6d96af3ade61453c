package org.quorate.diagnosis.check.ha;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.health.HaServiceVerification;
import org.quorate.ha.status.ServiceState;

/** Reports services of a fenced node that no other node may take. */
public final class NoRecoveryNodeCheck extends HealthCheck {

    private static final int MAX_REASONS = 5;

    public NoRecoveryNodeCheck() {
        super("QR-HA-006", DoctorCheckStage.MACHINE, "An HA service has no node to recover to", """
                The service's node was fenced, and no online node may run the service. A strict node affinity rule excludes the
                remaining nodes, a negative resource affinity rule keeps it away from their services, or they are in maintenance. The
                master tries again in every round. Bring an allowed node back, or relax the rule.
                The service also waits if its data is on the lost node's disk, or if every replica is missing or long overdue. Bring
                that node back. 'quorate ha-manager accept-stale SID' starts the service without what it has written there. The doctor
                suggests no command, because that loses data.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        // With a recovery node, a service leaves this state in the round in which it enters it.
        Map<Boolean, List<HaClusterState.Service>> byHold = ha.state().in(ServiceState.RECOVERY).stream()
                .collect(Collectors.partitioningBy(service -> !service.hold().isEmpty()));
        requireNonNull(byHold.get(true)).stream()
                .collect(Collectors.groupingBy(HaClusterState.Service::node))
                .forEach((node, held) -> exam.report(
                                Severity.FAILURE,
                                0,
                                "HA does not start " + HaFixCommands.some(held) + " without the data on "
                                        + ha.title(node))
                        .because(held.stream()
                                .limit(MAX_REASONS)
                                .map(service -> service.id() + ": " + service.hold())
                                .toList())
                        .suggestFix(
                                "Bring the node back. To start a service without what it has written there, run 'quorate ha-manager accept-stale "
                                        + HaFixCommands.word(held.getFirst()) + "', or the same with its id."));
        List<HaClusterState.Service> stranded = requireNonNull(byHold.get(false));
        if (!stranded.isEmpty()) {
            List<String> limits = HaServiceVerification.limits(ha, stranded.getFirst());
            exam.report(
                            Severity.FAILURE,
                            0,
                            "HA finds no node for " + HaFixCommands.some(stranded)
                                    + (limits.isEmpty()
                                            ? ""
                                            : " after the loss of "
                                                    + ha.title(
                                                            stranded.getFirst().node()) + ": " + limits.getFirst()))
                    .because(limits.stream().skip(1).toList())
                    .because("fenced: "
                            + TextFormatting.all(stranded.stream()
                                    .map(service -> ha.title(service.node()))
                                    .distinct()
                                    .toList()))
                    .suggestFix(
                            "Bring a node back that the rules allow, or relax the rules. This command shows why each node is excluded.",
                            new HaFixCommands(ha).explain(stranded.getFirst().id()));
        }
    }
}
