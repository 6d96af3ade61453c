package org.quorate.diagnosis.check.quorum;

import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports an even number of votes without a tie-breaker. */
public final class EvenVotesCheck extends HealthCheck {

    public EvenVotesCheck() {
        super("QR-QUORUM-005", DoctorCheckStage.RISK, "The number of votes is even, and there is no tie-breaker", """
                If a network partition splits the votes evenly, neither partition has quorum. With four votes this
                is a warning. With more votes it is a note.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts ring = exam.cluster().mainRing().filter(RingFacts::quorate).orElse(null);
        if (ring == null || ring.votes() == null) {
            return;
        }
        long expected = ring.votes().expected();
        if (expected > 2
                && expected % 2 == 0
                && ring.votes().total() == expected
                && !ring.settings().hasDevice()
                && !ring.votes().flags().contains("auto_tie_breaker")) {
            exam.report(
                            expected == 4 ? Severity.WARNING : Severity.NOTE,
                            0,
                            "an even split of the cluster would leave neither partition with quorum")
                    .onlyWhenSettled()
                    .because("there are " + expected + " votes, and no tie-breaker")
                    .suggestFix(
                            "Add a QDevice as a tie-breaker; any small machine can host it. This command shows how to set it up.",
                            FixTool.PROXMOX.read("pvecm help qdevice setup"));
        }
    }
}
