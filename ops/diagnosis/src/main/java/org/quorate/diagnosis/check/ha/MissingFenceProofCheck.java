package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.status.ServiceState;

/** Reports lost nodes whose services the master recovers only after an operator has confirmed that the node is off. */
public final class MissingFenceProofCheck extends HealthCheck {

    public MissingFenceProofCheck() {
        super("QR-HA-007", DoctorCheckStage.CONSEQUENCE, "HA waits for proof that a node is off", """
                A node is lost, and nothing proves that its services have stopped: no watchdog guarded it, too few guards confirm that
                its lease has expired, its fence device fails, or the votes allow it to keep quorum alone.
                The master therefore does not start them elsewhere. Bring the node back, or power it off and
                then run 'quorate ha-manager confirm-off NODE'. The master believes that command. If the node is in fact running, its
                services run twice, which can destroy their data on shared storage. The doctor suggests no command, because it cannot
                see whether a machine is off.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (HaClusterState.Node node : ha.state().nodes()) {
            if (node.missingProof().isEmpty()) {
                continue;
            }
            long id = ha.id(node.name());
            List<HaClusterState.Service> waiting = ha.state().in(ServiceState.FENCE).stream()
                    .filter(service -> service.node().equals(node.name()))
                    .toList();
            boolean answers = exam.cluster().node(id).isPresent();
            exam.report(Severity.FAILURE, id, "HA waits for proof that " + ha.title(node.name()) + " is off")
                    .because(node.missingProof())
                    .because(waiting.isEmpty() ? List.of() : List.of("waiting: " + HaFixCommands.some(waiting)))
                    .because(answers ? List.of("the node has just answered the doctor, so it is NOT off") : List.of())
                    .explains(AffectedComponent.Part.HA_FENCING.of(id))
                    .suggestFix(
                            "Bring the node back into the cluster. Or power it off, check that it is off, and only then run 'quorate ha-manager confirm-off "
                                    + FixCommandBuilder.name(node.name())
                                    + "'. If it is still running, that command starts its services a second time, which can destroy their data on shared storage.");
        }
    }
}
