package org.quorate.simulation.invariant;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;
import static org.quorate.config.key.TotemKeys.MERGE_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import java.util.ArrayList;
import java.util.List;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.config.TotemParameters;
import org.quorate.engine.QuorumView;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;

/**
 * Checks termination (Totem, section 5, theorem of termination; spec 20 §4). Once the faults have stopped, all nodes
 * that can reach each other form one synchronised ring within {@link #boundMillis}.
 */
public final class Liveness {
    /** How many attempts to form a ring may fail and restart, with changing roles. No run has needed this many. */
    private static final int FORMATIONS = 8;

    private Liveness() {}

    /**
     * Returns the time limit in ms. It allows for every link to be detected as up again, for the token loss timeout of
     * an old ring, and for several attempts to form a ring. Each attempt has its joins, its consensus timeout, its
     * commit and recovery tokens, and the merge timeout after which the representative of an idle ring looks for other
     * rings.
     */
    public static long boundMillis(ClusterConfiguration configuration) {
        TotemParameters totem = configuration.totem();
        long links = 0;
        for (LinkParameters link : configuration.knet().links()) {
            links = Math.max(links, 2L * link.pingTimeoutMs() + (link.pongCount() + 2L) * link.pingIntervalMs());
        }
        long formation =
                (long) totem.get(JOIN_MS) + totem.get(CONSENSUS_MS) + 2L * totem.get(TOKEN_MS) + totem.get(MERGE_MS);
        return links + totem.get(TOKEN_MS) + FORMATIONS * formation;
    }

    /**
     * Describes the state of each node that is not yet in one synchronised ring of all nodes. The list is empty if all
     * are.
     */
    public static List<String> stragglers(SimulatedCluster cluster) {
        List<String> stragglers = new ArrayList<>();
        List<SimulatedNode> nodes = cluster.nodes();
        QuorumView first = null;
        for (SimulatedNode node : nodes) {
            if (!node.isRunning() || node.isStopping()) {
                stragglers.add(node + (node.isRunning() ? " is stopping" : " is not running"));
                continue;
            }
            QuorumView status = node.node().quorumStatus();
            first = first == null ? status : first;
            if (status.members().size() != nodes.size() || !status.ringId().equals(first.ringId())) {
                stragglers.add(node + " is in ring " + status.ringId() + " with "
                        + status.members().stream()
                                .map(QuorumView.Voter::nodeId)
                                .toList());
            }
        }
        return stragglers;
    }

    /** Returns the violation to report when the time limit has passed. */
    public static InvariantViolation violation(SimulatedCluster cluster, long millis) {
        return new InvariantViolation(
                "Liveness",
                "the nodes did not form one ring within " + millis + " ms after the faults stopped: "
                        + String.join("; ", stragglers(cluster)));
    }
}
