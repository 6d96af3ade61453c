package org.quorate.diagnosis.check.fs;

import java.util.List;
import org.quorate.base.log.EventCode;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports that a node has recently found its files to have diverged from those of another member. */
public final class DivergenceCheck extends HealthCheck {
    private static final long RECENT_MS = 24 * 3_600_000L;
    private static final int MOST_LINES = 3;

    public DivergenceCheck() {
        super("QR-FS-013", DoctorCheckStage.PAST, "The members' files in /etc/pve had diverged", """
                Within the last 24 hours, two members had different files, and a state exchange replaced one side. Either
                they apply some change differently, as a new release of Proxmox's pmxcfs may, or Proxmox's pmxcfs had
                acknowledged a change that no other node got. If a Quorate node has kept a copy, QR-FS-003 is reported too.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            List<String> evidence = node.facts().events().stream()
                    .filter(event -> event.cause().equals(EventCode.DIVERGED.id()))
                    .filter(event -> node.facts().takenMs() - event.atMs() < RECENT_MS)
                    .map(event -> "at " + exam.when(node, event.atMs()) + ", it differed from "
                            + exam.cluster().title(event.node()))
                    .distinct()
                    .toList();
            if (!evidence.isEmpty()) {
                exam.report(Severity.WARNING, node.id(), "/etc/pve on " + node + " had diverged from another member's")
                        .because(evidence.reversed().stream().limit(MOST_LINES).toList())
                        .suggestFix(
                                "Check the changes of that time. If it recurs, run the same pmxcfs on all nodes, and report a bug.",
                                FixTool.QUORATE.read("quorate history").on(node.id()));
            }
        }
    }
}
