package org.quorate.simulation.invariant;

import static org.quorate.config.key.QuorumConfigKeys.DEVICE_SYNC_TIMEOUT_MS;
import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.HOLD_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.base.RingId;
import org.quorate.config.TotemParameters;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.engine.NodeEvent;
import org.quorate.services.ServiceEngines;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;

/**
 * Checks the time bounds on split brain (docs/internals/failure-detection.md), in virtual time. A node is <em>stale</em> while
 * it reports quorum although another node reports quorum in a later ring without it.
 *
 * <ul>
 *   <li>If all nodes have {@code silence_timeout} and the later ring has a majority by the votes of its nodes, or half of
 *       the votes with {@code auto_tie_breaker}, no node is ever stale.
 *   <li>If one node is cut off in either direction or in both, and nothing else is wrong, it is stale for at most the
 *       {@code hold} time of an idle token plus one {@code join} period. That is how far the token timeouts of two
 *       nodes can be apart, and it is what corosync does ({@code OneWayFaultsTest} of the module {@code interop}). Only
 *       a node with corosync's timing that cannot send on links that came up recently also waits for a commit token, as
 *       corosync does.
 *   <li>After any other faults, it is stale for at most {@code token} plus twice {@code consensus} from when the faults
 *       stop changing. That is corosync's time to miss the token, to fail at one attempt and to form a ring. While
 *       datagrams are being lost, corosync has no bound. A link that comes up for the first time since the last fault
 *       also counts as a change; a flapping link does not.
 *   <li>A node whose new ring waits for the QDevice is allowed the device's {@code sync_timeout} in addition.
 * </ul>
 *
 * <p>A paused process reports nothing, so it is not stale until it is resumed. {@link QuorumSafety} lists the options
 * that do not guarantee a single quorum.
 */
final class NoSplitBrain extends Invariant {
    private static final long NANOS_PER_MS = 1_000_000;

    /** The largest drift of one clock. The lease tolerates clock rates that differ by 6 %. */
    private static final int MOST_DRIFT_PPM = 30_000;

    /**
     * How long a link counts as young. It starts with ten times its timeout, and the factor falls by one each second.
     */
    private static final long YOUNG_LINK_NANOS = 9_000 * NANOS_PER_MS;

    private record Link(int nodeId, int peerId, int number) {}

    /** What a quorate node reports, and since when. */
    private static final class Report {
        final NodeIncarnation process;
        final RingId ring;
        final List<Integer> members;
        final long sinceNanos;

        /** When the node became stale, or a negative value if it is not stale. */
        long staleNanos = -1;

        Report(NodeIncarnation process, NodeEvent.QuorumChanged changed) {
            this.process = process;
            this.ring = changed.ringId();
            this.members = changed.members();
            this.sinceNanos = process.node().cluster().nowNanos();
        }

        boolean supersedes(Report other) {
            return !members.contains(other.process.nodeId())
                    && (!other.members.contains(process.nodeId())
                            || Long.compareUnsigned(ring.seq(), other.ring.seq()) > 0);
        }
    }

    private final Map<NodeIncarnation, Report> reports = new LinkedHashMap<>();
    private boolean hasConflict;

    /** When each link last came up. */
    private final Map<Link, Long> linkUpNanos = new HashMap<>();

    /**
     * When the last link came back. After a repair the links come up one by one, and each can make a ring formation
     * fail, so the network is steady only from the last one.
     */
    private long lastLinkBackNanos;

    @Override
    void onEvent(NodeIncarnation process, NodeEvent event) {
        if (event instanceof NodeEvent.LinkChanged link && link.up()) {
            onLinkUp(process.node().cluster(), new Link(process.nodeId(), link.nodeId(), link.link()));
        }
        if (!(event instanceof NodeEvent.QuorumChanged changed)) {
            return;
        }
        if (changed.quorate() && QuorumSafety.isGuaranteedNow(process)) {
            Report report = new Report(process, changed);
            reports.put(process, report);
            hasConflict |= reports.values().stream()
                    .anyMatch(other ->
                            !other.ring.equals(report.ring) && (report.supersedes(other) || other.supersedes(report)));
            onTime();
        } else {
            reports.remove(process);
        }
    }

    /**
     * Records that a link has come up. Each link counts only once after a fault; otherwise a bug that makes a link flap
     * would excuse itself forever.
     */
    private void onLinkUp(SimulatedCluster cluster, Link link) {
        Long before = linkUpNanos.put(link, cluster.nowNanos());
        if (before == null || before <= cluster.lastFaultNanos()) {
            lastLinkBackNanos = cluster.nowNanos();
        }
    }

    @Override
    void onGone(NodeIncarnation process) {
        reports.remove(process);
    }

    @Override
    void onTime() {
        if (!hasConflict) {
            return;
        }
        hasConflict = false;
        for (Report old : reports.values()) {
            boolean isStale = false;
            for (Report later : reports.values()) {
                if (later.supersedes(old)) {
                    hasConflict = true;
                    if (isReporting(old) && isReporting(later)) {
                        isStale = true;
                        judge(old, later);
                    }
                }
            }
            old.staleNanos = isStale ? old.staleNanos : -1;
        }
    }

    private static boolean isReporting(Report report) {
        SimulatedNode node = report.process.node();
        return node.isRunning()
                && !node.isPaused()
                && !node.isStopping()
                && QuorumSafety.isGuaranteedNow(report.process);
    }

    private void judge(Report old, Report later) {
        SimulatedNode node = old.process.node();
        SimulatedCluster cluster = node.cluster();
        long now = cluster.nowNanos();
        old.staleNanos = old.staleNanos < 0 ? now : old.staleNanos;
        if (hasLeases(cluster) && isCoveredByLeases(later) && !node.hasOverdueTimers()) {
            report(old, later, "although all nodes have silence_timeout");
            return;
        }
        TotemParameters totem = node.configuration().totem();
        long staleMs = (now - old.staleNanos) / NANOS_PER_MS;
        long steadyMs = Math.min(staleMs, (now - Math.max(cluster.lastFaultNanos(), lastLinkBackNanos)) / NANOS_PER_MS);
        long slackMs = driftMs(cluster, totem) + Math.max(deviceWaitMs(node), earlierReportsWaitMs(old, later));
        if (staleMs > mostAfterOneCutMs(node) + slackMs
                && old.members.size() == cluster.nodes().size()
                && node.equals(NetworkFaultQueries.onlyVictim(cluster, old.sinceNanos))) {
            report(old, later, "for " + staleMs + " ms after it alone was cut off");
        } else if (steadyMs > totem.get(TOKEN_MS) + 2L * totem.get(CONSENSUS_MS) + slackMs
                && NetworkFaultQueries.isSteady(cluster)) {
            report(old, later, "for " + steadyMs + " ms in a steady network");
        }
    }

    /**
     * Returns the extra time allowed because the other node waits for its QDevice. Two reports without a common member
     * supersede each other, so both nodes are checked. If the node with the earlier ring waits for its device, that one
     * wait is the cause in both checks.
     */
    private static long earlierReportsWaitMs(Report judged, Report other) {
        return Long.compareUnsigned(other.ring.seq(), judged.ring.seq()) < 0 && judged.supersedes(other)
                ? deviceWaitMs(other.process.node())
                : 0;
    }

    private long mostAfterOneCutMs(SimulatedNode node) {
        TotemParameters totem = node.configuration().totem();
        long commitMs = waitsForCommitToken(node) ? totem.get(TOKEN_MS) + totem.get(JOIN_MS) : 0;
        return totem.get(HOLD_MS) + totem.get(JOIN_MS) + commitMs;
    }

    /**
     * Returns whether the node also waits for a commit token. With corosync's timing, a young link stays up beyond the
     * token timeout, so a node that cannot send still receives the others' joins and agrees to them.
     */
    private boolean waitsForCommitToken(SimulatedNode node) {
        long youngFromNanos = node.cluster().lastFaultNanos() - YOUNG_LINK_NANOS;
        return !node.configuration().knet().detection().fastRecovery()
                && NetworkFaultQueries.canReceive(node)
                && linkUpNanos.entrySet().stream()
                        .anyMatch(up -> up.getKey().nodeId() == node.nodeId() && up.getValue() > youngFromNanos);
    }

    private void report(Report old, Report later, String how) {
        violated(old.process + " reports quorum in " + old.ring + " with " + old.members + " while " + later.process
                + " does so in " + later.ring + " with " + later.members + ", " + how);
    }

    private static boolean hasLeases(SimulatedCluster cluster) {
        return cluster.nodes().stream()
                .allMatch(node -> node.configuration().knet().detection().silenceMs() > 0
                        && Math.abs(node.driftPpm()) <= MOST_DRIFT_PPM);
    }

    /**
     * Returns whether the reported ring has a majority or has won a tie. A node that has just started does not expect the QDevice's
     * votes yet, but the guarantee counts them.
     */
    private static boolean isCoveredByLeases(Report report) {
        SimulatedCluster cluster = report.process.node().cluster();
        int votes = report.members.stream()
                .mapToInt(id -> cluster.node(id).configuredVotes())
                .sum();
        VotequorumInfo info = info(report.process.node());
        int configured = cluster.nodes().stream()
                .mapToInt(SimulatedNode::configuredVotes)
                .sum();
        long expected =
                Math.max(info.highestExpected(), info.qdeviceVotes() == 0 ? 0 : configured + info.qdeviceVotes());
        return 2L * votes > expected
                || (2L * votes == expected
                        && QuorumSafety.hasOneTieBreaker(report.process.node().cmap()));
    }

    /**
     * Returns how long the node may wait for its QDevice. As with corosync, the quorum decision for a new ring waits
     * for the device, for at most its {@code sync_timeout} (docs/reference/qdevice.md).
     */
    private static long deviceWaitMs(SimulatedNode node) {
        ServiceEngines services = node.node().services();
        boolean isWaiting = info(node).qdeviceVotes() > 0 && services.gate().isInSync();
        return isWaiting ? ConfigKeyValues.of(node.cmap()).number(DEVICE_SYNC_TIMEOUT_MS) : 0;
    }

    private static VotequorumInfo info(SimulatedNode node) {
        return Objects.requireNonNull(node.node().services().votequorum().getInfo(0));
    }

    /** Returns how far the timeouts of the fastest and the slowest clock can be apart, in ms. */
    private static long driftMs(SimulatedCluster cluster, TotemParameters totem) {
        long ppm = cluster.nodes().stream()
                .mapToLong(node -> Math.abs(node.driftPpm()))
                .max()
                .orElse(0);
        return 2 * ppm * (totem.get(TOKEN_MS) + 2L * totem.get(CONSENSUS_MS)) / 1_000_000;
    }
}
