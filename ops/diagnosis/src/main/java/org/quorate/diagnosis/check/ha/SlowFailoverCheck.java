package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.lease.FailoverTime;
import org.quorate.ha.lease.LeaseTimes;

/** Reports timeouts of the ring with which HA cannot meet its failover time. */
public final class SlowFailoverCheck extends HealthCheck {
    public SlowFailoverCheck() {
        super("QR-HA-044", DoctorCheckStage.RISK, "The ring's timeouts are too long for the HA failover time", """
                No service is recovered before the ring has evicted its node, which takes the token timeout plus the consensus timeout.
                Both grow with each node that joins, unless token_coefficient is 0. The suggested command sets timeouts that meet the
                failover time with up to 64 nodes. Afterwards, 'quorate config advise' tells whether they tolerate the stalls of
                your machines. If they do not, set a longer failover time instead.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster())
                .flatMap(HaOverview::missedFailoverTime)
                .ifPresent(time -> report(exam, time));
    }

    private static void report(DoctorCheckContext exam, FailoverTime time) {
        // Only a time that the operator has asked for is worth a warning.
        exam.report(
                        LeaseTimes.hasProxmoxTiming(time.setSeconds()) ? Severity.NOTE : Severity.WARNING,
                        0,
                        "a " + time.describe())
                .because("failover-time is " + time.setSeconds() + " s, token " + time.tokenMillis() + " ms, consensus "
                        + time.consensusMillis() + " ms")
                .suggestFix(
                        time.advice(),
                        exam.commands()
                                .setTotem(time.recommendedTimeouts(), List.of("consensus"))
                                .losing("a node that stalls for longer than the new timeout, which is then evicted"));
    }
}
