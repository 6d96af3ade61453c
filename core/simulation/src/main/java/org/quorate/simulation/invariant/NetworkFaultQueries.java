package org.quorate.simulation.invariant;

import org.jspecify.annotations.Nullable;
import org.quorate.config.LinkParameters;
import org.quorate.simulation.PathFaults;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;

/**
 * Answers questions about the faults that a cluster has at this moment. Each query examines all paths, so invariants
 * use them only when they suspect a violation.
 */
final class NetworkFaultQueries {
    private NetworkFaultQueries() {}

    /**
     * Returns whether each path is either cut or free of faults, including extra delay, and no node is paused or
     * rejects datagrams.
     */
    static boolean isSteady(SimulatedCluster cluster) {
        for (SimulatedNode from : cluster.nodes()) {
            if (from.isPaused() || from.isRejecting()) {
                return false;
            }
            for (SimulatedNode to : cluster.nodes()) {
                for (LinkParameters link : from.configuration().knet().links()) {
                    PathFaults path = cluster.path(from.nodeId(), to.nodeId(), link.link());
                    if (!path.cut() && !path.equals(PathFaults.NONE)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /**
     * Returns the node that cannot send, cannot receive or both, provided that nothing else is wrong and that this is
     * the only fault since the given time.
     *
     * @param sinceNanos a virtual time at which all nodes were in one ring
     * @return {@code null} if there is no such node
     */
    static @Nullable SimulatedNode onlyVictim(SimulatedCluster cluster, long sinceNanos) {
        if (cluster.previousFaultNanos() >= sinceNanos
                || cluster.lastFaultNanos() <= sinceNanos
                || !isSteady(cluster)) {
            return null;
        }
        return cluster.nodes().stream()
                .filter(node -> isOnlyVictim(cluster, node))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether datagrams from any other node reach this one. */
    static boolean canReceive(SimulatedNode node) {
        SimulatedCluster cluster = node.cluster();
        for (SimulatedNode from : cluster.nodes()) {
            for (LinkParameters link : from.configuration().knet().links()) {
                if (!from.equals(node)
                        && !cluster.path(from.nodeId(), node.nodeId(), link.link())
                                .cut()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isOnlyVictim(SimulatedCluster cluster, SimulatedNode victim) {
        boolean isMute = true;
        boolean isDeaf = true;
        for (SimulatedNode from : cluster.nodes()) {
            if (!from.isRunning() || from.isStopping() || !from.isAddressed()) {
                return false;
            }
            for (SimulatedNode to : cluster.nodes()) {
                for (LinkParameters link : from.configuration().knet().links()) {
                    boolean passes = !cluster.path(from.nodeId(), to.nodeId(), link.link())
                            .cut();
                    if (from.equals(victim) != to.equals(victim)) {
                        isMute &= !(passes && from.equals(victim));
                        isDeaf &= !(passes && to.equals(victim));
                    } else if (!passes) {
                        return false;
                    }
                }
            }
        }
        return isMute || isDeaf;
    }
}
