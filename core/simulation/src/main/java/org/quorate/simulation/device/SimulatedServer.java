package org.quorate.simulation.device;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.server.Server;
import org.quorate.qdevice.server.ServerSettings;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.simulation.SimulatedCluster;

/**
 * A machine that runs a qnetd {@link Server}, with its network paths to the nodes. Faults of the cluster network do not
 * affect these paths.
 */
public final class SimulatedServer {
    private static final int USUAL_LATENCY_NANOS = 300_000;

    final SimulatedCluster cluster;
    private final Set<Integer> cutOff = new HashSet<>();
    private long slownessNanos;
    private long clockAheadNanos;
    private Actor actor;
    private Server server;

    SimulatedServer(SimulatedCluster cluster) {
        this.cluster = cluster;
        start();
    }

    private void start() {
        actor = new Actor(cluster, () -> cluster.nowNanos() + clockAheadNanos, () -> false);
        server = new Server(ServerSettings.of(TlsMode.SUPPORTED), actor.timers, (_, _) -> {});
    }

    public void undergo(ProcessFate fate) {
        fate.applyTo(actor, this::start);
    }

    /** Makes the server unreachable for these nodes from now on, and reachable for all others. */
    public void cutOff(Collection<Integer> nodeIds) {
        cutOff.clear();
        cutOff.addAll(nodeIds);
    }

    /** Delays each message by up to this much extra time. */
    public void slowBy(long nanos) {
        slownessNanos = nanos;
    }

    /** Makes the server's clock jump forward, so that it times out clients too early. */
    public void jumpBy(long nanos) {
        clockAheadNanos += nanos;
        actor.wakeIn(0);
    }

    void repair() {
        cutOff.clear();
        slownessNanos = 0;
        undergo(ProcessFate.STARTED);
        undergo(ProcessFate.RESUMED);
    }

    Actor actor() {
        return actor;
    }

    Connection.Receiver accept(Connection connection, int nodeId) {
        return server.accept(connection, "node " + nodeId);
    }

    boolean isReachedBy(int nodeId) {
        return !cutOff.contains(nodeId) && cluster.node(nodeId).isAddressed();
    }

    long drawLatency() {
        return USUAL_LATENCY_NANOS
                + Long.remainderUnsigned(cluster.random().nextLong(), USUAL_LATENCY_NANOS + slownessNanos);
    }
}
