package org.quorate.simulation.device;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.server.QnetdServer;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.simulation.SimulatedCluster;

/**
 * A machine that runs a qnetd {@link QnetdServer}, with its network paths to the nodes. Faults of the cluster network do not
 * affect these paths.
 */
public final class SimulatedQnetd {
    private static final int USUAL_LATENCY_NANOS = 300_000;

    final SimulatedCluster cluster;
    private final Set<Integer> cutOff = new HashSet<>();
    private long slownessNanos;
    private long clockAheadNanos;
    private SimulatedEventLoop simulatedEventLoop;
    private QnetdServer server;

    SimulatedQnetd(SimulatedCluster cluster) {
        this.cluster = cluster;
        start();
    }

    private void start() {
        simulatedEventLoop = new SimulatedEventLoop(cluster, () -> cluster.nowNanos() + clockAheadNanos, () -> false);
        server = new QnetdServer(QnetdSettings.of(TlsMode.SUPPORTED), simulatedEventLoop.timers, (_, _) -> {});
    }

    public void apply(ProcessLifecycleAction fate) {
        fate.applyTo(simulatedEventLoop, this::start);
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
        simulatedEventLoop.wakeIn(0);
    }

    void repair() {
        cutOff.clear();
        slownessNanos = 0;
        apply(ProcessLifecycleAction.STARTED);
        apply(ProcessLifecycleAction.RESUMED);
    }

    SimulatedEventLoop actor() {
        return simulatedEventLoop;
    }

    QnetConnection.Receiver accept(QnetConnection connection, int nodeId) {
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
