package org.quorate.diagnosis.check.node;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a node whose clock differs from that of the other nodes. */
public final class ClockSkewCheck extends HealthCheck {
    private static final long LIMIT_MS = 2000;

    public ClockSkewCheck() {
        super("QR-NODE-007", DoctorCheckStage.MACHINE, "The nodes' clocks differ", """
                corosync does not depend on the clocks. But logins, certificates, lock expiry and the order of log
                lines do. The doctor reports a difference of 2 s or more, after allowing for the duration of the
                query.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<NodeQueryResult> told = exam.cluster().answers().stream()
                .filter(nodeQueryResult -> nodeQueryResult.facts() != null)
                .toList();
        // With fewer than three nodes there is no majority, so the local clock is taken as correct.
        long usualMs = told.size() < 3
                ? 0
                : told.stream().map(NodeQueryResult::skewMs).sorted().toList().get(told.size() / 2);
        for (NodeQueryResult nodeQueryResult : told) {
            long offMs = nodeQueryResult.skewMs() - usualMs;
            if (Math.abs(offMs) >= LIMIT_MS) {
                exam.report(
                                Severity.WARNING,
                                nodeQueryResult.id(),
                                "the clock of " + exam.cluster().title(nodeQueryResult.id()) + " is "
                                        + TextFormatting.duration(Math.abs(offMs)) + (offMs > 0 ? " ahead" : " behind"))
                        .because("compared with " + (told.size() < 3 ? "this node" : "most nodes")
                                + " at the time of the query")
                        .suggestFix(
                                "Run an NTP client such as chrony on every node, and check that it reaches its servers. This command shows whether that node's clock is synchronized.",
                                read("timedatectl status").on(nodeQueryResult.id()));
            }
        }
    }
}
