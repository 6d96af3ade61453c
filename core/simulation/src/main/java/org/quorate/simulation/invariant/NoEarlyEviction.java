package org.quorate.simulation.invariant;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;
import static org.quorate.config.key.TotemKeys.SEND_JOIN_MS;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.TotemParameters;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;

/**
 * Checks that no live process is evicted before its timeouts (docs/internals/failure-detection.md). A node may put a live member
 * on its failed list only for the reasons that corosync has: it has gathered for a consensus timeout, another node's
 * join lists that member, or that member's join lists this node. An ICMP error is not a reason, nor is the exit notice
 * of an earlier process, and the time of a tentative gather does not count.
 *
 * <p>A node with {@code silence_timeout} has a shorter timeout, which this does not check.
 */
final class NoEarlyEviction extends Invariant {
    private static final long NANOS_PER_MS = 1_000_000;

    /** What a process has seen since it installed its ring. */
    private static final class Gather {
        /** When the process sent its first join that is not tentative, on its own clock. It is negative until then. */
        long beganNanos = -1;

        final Set<Integer> accused = new HashSet<>();
    }

    private final Map<NodeIncarnation, Gather> gathers = new HashMap<>();

    /**
     * The rings that each node's live process has committed to. In any other ring, the member was an earlier process.
     */
    private final Map<Integer, Set<RingId>> commitments = new HashMap<>();

    @Override
    void onCommitTokenSent(NodeIncarnation process, CommitToken token) {
        commitments.computeIfAbsent(process.nodeId(), _ -> new HashSet<>()).add(token.ringId);
    }

    @Override
    void onExit(NodeIncarnation process, int status, String where) {
        commitments.remove(process.nodeId());
    }

    @Override
    void onGone(NodeIncarnation process) {
        commitments.remove(process.nodeId());
        gathers.remove(process);
    }

    @Override
    void onConfiguration(NodeIncarnation process, ConfigurationChange change) {
        if (change.kind() == ConfigurationChange.Kind.REGULAR) {
            gathers.put(process, new Gather());
        }
    }

    @Override
    void onUnchecked(NodeIncarnation process) {
        gathers.remove(process);
    }

    @Override
    void onJoinReceived(NodeIncarnation process, MembJoin join) {
        Gather gather = gathers.get(process);
        if (gather != null && !join.isExitNotice() && !join.isTentative() && join.systemFrom != process.nodeId()) {
            for (int id : join.failedList) {
                gather.accused.add(id == process.nodeId() ? join.systemFrom : id);
            }
        }
    }

    @Override
    void onJoinSent(NodeIncarnation process, MembJoin join) {
        Gather gather = gathers.get(process);
        if (gather == null) {
            return;
        }
        long nowNanos = process.node().clockNanos();
        if (gather.beganNanos < 0 && !join.isTentative()) {
            gather.beganNanos = nowNanos;
        }
        long gatherMs = gather.beganNanos < 0 ? 0 : (nowNanos - gather.beganNanos) / NANOS_PER_MS;
        for (int id : join.failedList) {
            if (id != process.nodeId()
                    && !gather.accused.contains(id)
                    && commitments.getOrDefault(id, Set.of()).contains(process.ring())
                    && gatherMs < shortestTimeoutMs(process.node().node().configuration())) {
                violated(process + " lists node " + id + " as failed " + gatherMs + " ms into its gather, although that"
                        + " member of ring " + process.ring() + " is alive and no other node has listed it");
            }
        }
    }

    /**
     * Returns the shortest legal time until an eviction, counted from the first join. That join may have been sent up
     * to {@code send_join} or one {@code join} period after the gather began.
     */
    private static long shortestTimeoutMs(ClusterConfiguration configuration) {
        TotemParameters totem = configuration.totem();
        return configuration.knet().detection().silenceMs() > 0
                ? 0
                : totem.get(CONSENSUS_MS) - totem.get(SEND_JOIN_MS) - totem.get(JOIN_MS);
    }
}
