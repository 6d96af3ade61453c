package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PreflightFindings;
import org.quorate.diagnosis.preflight.Obstacle;
import org.quorate.host.systemd.DataDirectories;

/** Reports HA services whose data would stay behind in a failover. */
public final class LocalDataCheck extends HealthCheck {
    public LocalDataCheck() {
        super("QR-HA-047", DoctorCheckStage.RISK, "An HA service keeps its data on a local disk", """
                The running service writes to a directory on its node's own disk. On another node, it would start with
                no data or with old data, so HA does not move it, and lets it wait if its node is lost.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        PreflightFindings.of(exam)
                .ifPresent(findings -> findings.grouped(Obstacle.Kind.DATA)
                        .forEach((obstacles, services) -> findings.advise(
                                findings.warn(services, "would start without its data", obstacles),
                                DataDirectories.ADVICE)));
    }
}
