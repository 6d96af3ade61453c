package org.quorate.simulation.device;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.base.RandomSource;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.server.QnetdServer;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.server.QnetdWitness;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.simulation.SimulatedCluster;

/**
 * A machine that runs a qnetd {@link QnetdServer}, with its network paths to the nodes. Faults of the cluster network do not
 * affect these paths.
 */
public final class SimulatedQnetd {
    private static final int USUAL_LATENCY_NANOS = 300_000;

    private static final long SYNC_NANOS = 5_000_000;

    /** What happens to the disk with the witness records. */
    public enum Disk {
        SOUND,
        FAILING,
        HANGING,
        /** qnetd restarts on a new, empty disk. */
        LOST,
        /** qnetd restarts as one that keeps no records, such as corosync's. */
        UNUSED
    }

    final SimulatedCluster cluster;
    private final Set<Integer> cutOff = new HashSet<>();
    private long slownessNanos;
    private long clockAheadNanos;
    private SimulatedEventLoop simulatedEventLoop;
    private QnetdServer server;
    private Disk disk = Disk.SOUND;
    private String records = "";
    private int starts;

    long startedNanos;

    /** How often the disk has had a fault, and how often qnetd has ended with something that the disk had failed to store. */
    int diskFaults;

    int forgottenWrites;
    private boolean hasFailedToStore;

    SimulatedQnetd(SimulatedCluster cluster) {
        this.cluster = cluster;
        start();
    }

    private void start() {
        startedNanos = cluster.nowNanos();
        simulatedEventLoop = new SimulatedEventLoop(cluster, () -> cluster.nowNanos() + clockAheadNanos, () -> false);
        server = new QnetdServer(QnetdSettings.of(TlsMode.SUPPORTED), simulatedEventLoop.timers, (_, _) -> {});
        simulatedEventLoop.onEnd.add(() -> forgottenWrites += hasFailedToStore ? 1 : 0);
        hasFailedToStore = false;
        if (disk != Disk.UNUSED) {
            SimulatedEventLoop process = simulatedEventLoop;
            server.keepRecordsIn(new QnetdWitness(
                    records,
                    "",
                    (content, result) -> save(process, content, result),
                    RandomSource.seeded(cluster.seed() + ++starts),
                    process.timers,
                    (_, _) -> {}));
        }
    }

    private void save(SimulatedEventLoop process, String content, Consumer<String> result) {
        hasFailedToStore |= disk != Disk.SOUND;
        cluster.schedule(cluster.nowNanos() + (disk == Disk.HANGING ? 100 : 1) * SYNC_NANOS, () -> {
            if (!process.isAlive()) {
                return;
            }
            if (disk == Disk.HANGING) {
                save(process, content, result);
                return;
            }
            hasFailedToStore = disk == Disk.FAILING;
            records = hasFailedToStore ? records : content;
            String error = hasFailedToStore ? "Input/output error" : "";
            process.post(() -> result.accept(error));
        });
    }

    public void setDisk(Disk next) {
        diskFaults += next == Disk.SOUND ? 0 : 1;
        boolean restarts = next == Disk.LOST || next == Disk.UNUSED || disk == Disk.UNUSED;
        disk = next == Disk.LOST ? Disk.SOUND : next;
        if (restarts) {
            records = "";
            apply(ProcessLifecycleAction.LOST);
            start();
        }
    }

    /** Returns whether all nodes get prompt answers from a witness that works. */
    boolean isSound() {
        return disk == Disk.SOUND
                && simulatedEventLoop.isAlive()
                && !simulatedEventLoop.isPaused
                && cutOff.isEmpty()
                && slownessNanos == 0;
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
        disk = disk == Disk.UNUSED ? disk : Disk.SOUND;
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
