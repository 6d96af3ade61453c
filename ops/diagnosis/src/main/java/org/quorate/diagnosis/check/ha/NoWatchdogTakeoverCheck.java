package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports vote settings under which a failed node's services are not recovered automatically. */
public final class NoWatchdogTakeoverCheck extends HealthCheck {

    public NoWatchdogTakeoverCheck() {
        super("QR-HA-008", DoctorCheckStage.RISK, "HA does not recover services automatically", """
                With two_node, last_man_standing, allow_downscale or lowered expected votes, a node that is cut off can keep quorum.
                Its watchdog then does not reset it, so the master cannot conclude that it is off. After a node failure, its services
                wait until an operator confirms that. Remove the option, or bring the missing nodes back so that the expected votes
                rise again. A cluster of two nodes needs a QDevice as its third vote.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        if (!ha.state().noTakeover().isEmpty() && ha.hasLiveMaster()) {
            exam.report(Severity.WARNING, 0, "if a node fails, HA does not recover its services without an operator")
                    .because(ha.state().noTakeover())
                    .suggestFix(
                            "Make quorum require a majority of all configured votes. With two nodes, add a QDevice as a third vote.");
        }
    }
}
