package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.config.cmap.CmapValue;
import org.quorate.engine.NodeEvent;
import org.quorate.simulation.SimulatedCluster.PathSelection;
import org.quorate.simulation.invariant.Liveness;

/**
 * A simulated ring of all nodes whose links are past their initial longer timeouts. It records the quorum reports of
 * its nodes.
 */
final class QuorumReportRecorder implements SimulationObserver {
    private static final long MS = 1_000_000;

    record Verdict(long millis, int nodeId, boolean isQuorate, List<Integer> members) {}

    final List<Verdict> verdicts = new ArrayList<>();
    final Set<Integer> nodesWithDeadLinks = new HashSet<>();
    final SimulatedCluster cluster;

    QuorumReportRecorder(SimulatedClusterBuilder plan) {
        this(plan, 1);
    }

    QuorumReportRecorder(SimulatedClusterBuilder plan, long seed) {
        cluster = plan.build(seed, this);
        cluster.startAll();
        assertThat(cluster.runUntilEach(10, () -> Liveness.stragglers(cluster).isEmpty(), 60_000))
                .isTrue();
        settle(15_137);
    }

    @Override
    public void onEvent(SimulatedNode node, NodeEvent event) {
        if (event instanceof NodeEvent.QuorumChanged changed) {
            verdicts.add(
                    new Verdict(node.cluster().nowNanos() / MS, node.nodeId(), changed.quorate(), changed.members()));
        } else if (event instanceof NodeEvent.LinkChanged link && !link.up()) {
            nodesWithDeadLinks.add(node.nodeId());
        }
    }

    void settle(long millis) {
        cluster.runFor(millis);
        verdicts.clear();
    }

    void cut(PathSelection paths) {
        cluster.setFaults(paths, faults -> faults.withCut(true));
    }

    void lose(PathSelection paths, double probability) {
        cluster.setFaults(paths, faults -> faults.withLoss(probability));
    }

    void pause(int id, long millis) {
        cluster.node(id).pause();
        cluster.runFor(millis);
        cluster.node(id).resume();
    }

    void set(int id, String key, CmapValue value) {
        SimulatedNode node = cluster.node(id);
        node.input(running -> running.setCmap(node.clockNanos(), key, value));
    }

    /**
     * Runs until all timeouts have expired, and returns how long the victim kept quorum after the others had quorum
     * without it.
     */
    long overlapMs(int victim) {
        cluster.runFor(30_000);
        return firstMillis(verdict -> verdict.nodeId() == victim && !verdict.isQuorate())
                - firstMillis(
                        verdict -> verdict.isQuorate() && !verdict.members().contains(victim));
    }

    /** Returns the same as {@link #overlapMs}, or 0 if the victim is not evicted. */
    long overlapIfEvictedMs(int victim) {
        cluster.runFor(30_000);
        boolean isEvicted = verdicts.stream()
                .anyMatch(verdict -> verdict.isQuorate() && !verdict.members().contains(victim));
        return isEvicted ? overlapMs(victim) : 0;
    }

    private long firstMillis(Predicate<Verdict> test) {
        return verdicts.stream().filter(test).findFirst().orElseThrow().millis();
    }
}
