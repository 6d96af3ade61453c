package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PreflightFindings;
import org.quorate.diagnosis.preflight.Obstacle;

/** Reports standbys on which the last attempt to run an HA service has failed. */
public final class EarlierStartFailureCheck extends HealthCheck {
    public EarlierStartFailureCheck() {
        super("QR-HA-042", DoctorCheckStage.RISK, "An HA service failed on a standby", """
                The node has given the service up, and has not run it since. The manager forgets that after the
                failure timeout, but nothing shows that the cause is gone. The warning ends when the service has
                started on that node, or after a cleanup.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        PreflightFindings.of(exam)
                .filter(findings -> findings.ha().hasAllEvents())
                .ifPresent(EarlierStartFailureCheck::report);
    }

    private static void report(PreflightFindings findings) {
        findings.grouped(Obstacle.Kind.EARLIER_FAILURE)
                .forEach(
                        (obstacles, services) -> findings.warn(services, "failed at the last attempt", obstacles)
                                .suggestFix(
                                        "Correct the cause first. Then move the service there to prove that, or clear the record with this command.",
                                        new HaFixCommands(findings.ha())
                                                .change(
                                                        FixTool.QUORATE,
                                                        "cleanup " + HaFixCommands.word(services.getFirst()))
                                                .losing(
                                                        "the record of the failures; a service that has failed is restarted, and one that a rule wants on that node moves there")));
    }
}
