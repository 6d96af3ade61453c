package org.quorate.diagnosis.check.node;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a CPU quota that is too low for corosync. */
public final class CpuQuotaCheck extends HealthCheck {
    private static final Pattern BELOW_A_SECOND = Pattern.compile("([0-9.]{1,12})(ms|us)");
    private static final int ENOUGH_MS = 500;

    public CpuQuotaCheck() {
        super("QR-NODE-003", DoctorCheckStage.STANDSTILL, "corosync gets too little CPU time", """
                corosync.service has a CPUQuota below 50 %, so the kernel throttles it for part of every period.
                Under load it then delays the token for the whole cluster.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            node.facts()
                    .unit(SystemdUnitFacts.ENGINE)
                    .filter(unit -> isTight(unit.cpuQuota()))
                    .ifPresent(unit -> exam.reportCause(node, "corosync on " + node + " gets too little CPU time")
                            .because("corosync.service may use " + unit.cpuQuota()
                                    + " of CPU time per second (CPUQuota)")
                            .suggestFix(
                                    "Remove the CPU quota.",
                                    Systemctl.SET_PROPERTY
                                            .of(SystemdUnitFacts.ENGINE, "CPUQuota=")
                                            .on(node.id())));
        }
    }

    private static boolean isTight(String quota) {
        Matcher time = BELOW_A_SECOND.matcher(quota);
        return time.matches() && (time.group(2).equals("us") || Double.parseDouble(time.group(1)) < ENOUGH_MS);
    }
}
