package org.quorate.diagnosis.check.time;

import java.util.Map;
import org.quorate.diagnosis.fact.FailoverTimeouts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports timeouts that are so long that a failover comes close to the watchdog timeout. */
public final class WatchdogMarginCheck extends HealthCheck {

    public WatchdogMarginCheck() {
        super("QR-TIME-002", DoctorCheckStage.RISK, "The failover time is close to the watchdog timeout", """
                After a node fails, the cluster has no membership for the token timeout plus the consensus timeout.
                Proxmox VE HA resets a node after 60 seconds without one, so from a sum of 45 seconds a single
                failure can reset all nodes. With corosync's defaults (token 3000, token_coefficient 650), this
                applies from 29 nodes. The suggested command sets token to 3000 and token_coefficient to 125, the
                value that 'pvecm create' writes. HA leases do not depend on the membership, so a cluster that uses them is not reported.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts ring = exam.cluster().mainRing().orElse(null);
        FailoverTimeouts timeouts = ring == null ? new FailoverTimeouts(0, 0, 0) : FailoverTimeouts.of(ring.settings());
        boolean usesLeases = HaOverview.current(exam.cluster())
                .filter(ha -> ha.state().usesLeases())
                .isPresent();
        if (timeouts.failoverMs() >= FailoverTimeouts.WATCHDOG_LIMIT_MS && !usesLeases) {
            boolean isArmed = exam.nodes().stream()
                    .anyMatch(node -> node.facts()
                            .unit("watchdog-mux")
                            .filter(SystemdUnitFacts::isActive)
                            .isPresent());
            exam.report(
                            Severity.WARNING,
                            0,
                            "a failover takes " + TextFormatting.duration(timeouts.failoverMs())
                                    + ", close to the watchdog timeout of 60 s")
                    .because("token is " + timeouts.tokenMs() + " ms with " + timeouts.nodes() + " nodes, consensus "
                            + timeouts.consensusMs() + " ms")
                    .because(isArmed ? "watchdog-mux is running" : "watchdog-mux is not running at the moment")
                    .because(exam.commands().obstaclesToSetTotem())
                    .suggestFix(
                            "Set token to its default of 3000 ms, and token_coefficient"
                                    + " to 125 ms, as 'pvecm create' does (its default is 650 ms).",
                            exam.commands()
                                    .setTotem(Map.of("token", 3000L, "token_coefficient", 125L))
                                    .losing(
                                            "a node that stalls for longer than the new timeout, which is then evicted"));
        }
    }
}
