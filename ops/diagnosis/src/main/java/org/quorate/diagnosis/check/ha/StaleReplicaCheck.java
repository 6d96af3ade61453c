package org.quorate.diagnosis.check.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PreflightFindings;
import org.quorate.diagnosis.preflight.Obstacle;

/** Reports standbys whose replica of a guest's disk is missing or overdue. */
public final class StaleReplicaCheck extends HealthCheck {
    public StaleReplicaCheck() {
        super("QR-HA-045", DoctorCheckStage.RISK, "The replica of a guest is missing or overdue", """
                A failover starts a guest with replicated ZFS volumes on the last snapshot that has arrived, and the
                replication then overwrites the newer data on the former node. So HA takes no replica that is missing,
                or overdue by more than an hour, and lets the guest wait if there is no other. A planned migration replicates
                first, and loses nothing.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        PreflightFindings.of(exam).ifPresent(StaleReplicaCheck::report);
    }

    /** The ages stay out of the headline, by which the alerts recognize a finding. */
    private static void report(PreflightFindings findings) {
        Map<String, List<Obstacle>> bySid = findings.preflight().byService(Obstacle.Kind.REPLICA);
        for (HaClusterState.Node node : findings.ha().state().nodes()) {
            List<HaClusterState.Service> guests = new ArrayList<>();
            List<Obstacle> obstacles = new ArrayList<>();
            bySid.forEach((sid, all) -> {
                if (obstacles.addAll(all.stream()
                        .filter(each -> each.node().equals(node.name()))
                        .toList())) {
                    findings.ha().state().service(sid).ifPresent(guests::add);
                }
            });
            if (!guests.isEmpty()) {
                findings.advise(
                        findings.warn(guests, "would find no current replica", obstacles),
                        "Run 'pvesr status' on the guest's node to see why the job fails or is late, and then 'pvesr schedule-now JOB'.");
            }
        }
    }
}
