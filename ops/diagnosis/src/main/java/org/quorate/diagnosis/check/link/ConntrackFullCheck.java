package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkPath;

/** Reports a node whose kernel has no room to track another connection. */
public final class ConntrackFullCheck extends HealthCheck {
    private static final long MOST_ADVISED = 4L << 20;
    private static final long LEAST_ADVISED = 262_144;

    public ConntrackFullCheck() {
        super("QR-LINK-023", DoctorCheckStage.NETWORK, "The connection tracking table is full", """
                While the table is full, the kernel drops the packets of new connections, including those of a link that
                has been down. The connections of guests count too if the firewall filters their bridges.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            NetworkFacts network = NetworkFacts.of(node.facts());
            long size = network.maxTrackedConnections();
            // The kernel keeps evicting entries, so a full table is rarely seen at exactly its size.
            if (size > 0 && network.trackedConnections() >= size - size / 50) {
                List<LinkPath> faulty = LinkPath.of(exam, node).stream()
                        .filter(path -> path.isPeerAlive() && (path.isBroken() || PacketLossCheck.isLossy(path)))
                        .toList();
                FindingBuilder finding = LinkCause.report(
                                exam,
                                node,
                                faulty,
                                "the connection tracking table of " + node + " is full, so the kernel drops packets")
                        .because("it has " + network.trackedConnections() + " of " + size + " entries");
                if (size >= MOST_ADVISED) {
                    finding.suggestFix("Find out what opens so many connections.");
                } else {
                    finding.suggestFix(
                            "Enlarge the table, also in /etc/sysctl.d, and find out what opens so many connections.",
                            change("sysctl -w net.netfilter.nf_conntrack_max="
                                            + Math.clamp(2 * size, LEAST_ADVISED, MOST_ADVISED))
                                    .on(node.id())
                                    .losing("about 300 bytes of memory for each further connection"));
                }
            }
        }
    }
}
