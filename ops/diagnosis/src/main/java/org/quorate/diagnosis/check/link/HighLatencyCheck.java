package org.quorate.diagnosis.check.link;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkFault;

/** Reports a link with high latency. */
public final class HighLatencyCheck extends HealthCheck {
    private static final long LIMIT_US = 5000;

    /** corosync's figure includes the time that both daemons wait for a CPU, so only a much higher one says something about the link. */
    private static final long COROSYNC_LIMIT_US = 200_000;

    public HighLatencyCheck() {
        super("QR-LINK-007", DoctorCheckStage.SYMPTOM, "A link has high latency", """
                The link's round-trip time is above 5 ms, the maximum that Proxmox recommends. Every write to
                /etc/pve waits for a token rotation. If the doctor's pings get no reply in time although the link is up,
                the finding rests on corosync's own average, and needs 200 ms.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        LinkFault.ofEchoes(
                exam,
                Part.LATENCY,
                HighLatencyCheck::isSlow,
                pingResult -> "a round trip takes " + TextFormatting.micros(pingResult.medianUs()),
                linkFault -> linkFault
                        .report(exam, "has high latency")
                        .suggestFix(
                                "Keep storage and backup traffic off the cluster network."
                                        + " If the latency is unavoidable, use the timeouts that this command recommends.",
                                FixTool.CLUSTER.read("quorate config advise")));
        LinkFault.infer(exam, Part.LATENCY, tooSlowForPings(exam), linkFault -> {
            linkFault
                    .report(exam, "has very high latency, as if other traffic saturates it")
                    .suggestFix(
                            "Find the traffic that fills this link or its switch port, such as a backup or a migration, and move or limit it."
                                    + " Run this command twice to see the interface's rate.",
                            linkFault.statisticsCommand(exam));
        });
    }

    private static List<LinkFault.FaultyPath> tooSlowForPings(DoctorCheckContext exam) {
        List<LinkFault.FaultyPath> paths = new ArrayList<>();
        for (RespondingNode node : exam.nodes()) {
            for (PingResult ping : node.facts().echoes()) {
                node.facts()
                        .link(ping.node(), ping.link())
                        .filter(link -> link.connected() && link.latencyUs() > COROSYNC_LIMIT_US)
                        .filter(_ -> ping.sent() > 0 && ping.answered() == 0)
                        .ifPresent(link -> paths.add(new LinkFault.FaultyPath(
                                node.id(),
                                ping.node(),
                                ping.link(),
                                "from " + node.name() + " to " + exam.cluster().title(ping.node())
                                        + ": corosync measures a round trip of "
                                        + TextFormatting.micros(link.latencyUs())
                                        + ", and no ping got a reply in time")));
            }
        }
        return paths;
    }

    static boolean isSlow(PingResult pingResult) {
        return pingResult.answered() >= 10 && pingResult.medianUs() > LIMIT_US;
    }
}
