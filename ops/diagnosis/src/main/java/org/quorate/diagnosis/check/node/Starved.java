package org.quorate.diagnosis.check.node;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** An engine gets too little processor time. */
public final class Starved extends Check {
    private static final Pattern BELOW_A_SECOND = Pattern.compile("([0-9.]{1,12})(ms|us)");
    private static final int ENOUGH_MS = 500;

    public Starved() {
        super("QR-NODE-003", Stage.STANDSTILL, "An engine gets too little processor time", """
                Its service has a CPUQuota below half a processor, so the kernel stops it for part of every period.
                Under load it then holds the token up for all.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            node.facts()
                    .unit(Unit.ENGINE)
                    .filter(unit -> isTight(unit.cpuQuota()))
                    .ifPresent(unit -> exam.reportCause(node, "the engine of " + node + " is starved of processor time")
                            .because("corosync.service may use " + unit.cpuQuota() + " of each second (CPUQuota)")
                            .remedy(
                                    "Take the limit away.",
                                    exam.commands().on(node.id(), "systemctl set-property corosync CPUQuota=")));
        }
    }

    private static boolean isTight(String quota) {
        Matcher time = BELOW_A_SECOND.matcher(quota);
        return time.matches() && (time.group(2).equals("us") || Double.parseDouble(time.group(1)) < ENOUGH_MS);
    }
}
