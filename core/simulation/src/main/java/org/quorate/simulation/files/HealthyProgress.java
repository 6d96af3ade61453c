package org.quorate.simulation.files;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;
import org.quorate.config.LinkParameters;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.PathFaults;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;

/**
 * Checks that a sick member does not hold up the others (docs/internals/filesystem-guarantees.md#a-sick-member). In a stable and quorate ring,
 * the workers of a healthy node write again within 3 s of the last fault, or 4 s beside several sick members. A group
 * may wait for newer files instead, as far as {@link NoNeedlessWait} allows.
 */
final class HealthyProgress {
    private static final long MILLI = 1_000_000L;
    private static final long BOUND_NANOS = 3_000 * MILLI;

    /** The others first try to commit without the first sick member, and only that reveals the second. */
    private static final long SEVERAL_SICK_BOUND_NANOS = 4_000 * MILLI;

    /** A process that has left its group by itself, as after a write without quorum, rejoins within this time. */
    private static final long REJOIN_NANOS = (ReplicationSettings.DEFAULT.rejoinAfter() + 2) * 1_000 * MILLI;

    private static final int ETHERNET_MTU = 1500;
    private static final Set<Errno> FAILURES = Set.of(Errno.EBUSY, Errno.EACCES, Errno.EPERM, Errno.EIO);

    private final FileSystemSimulation all;

    /** Since when the workers of each node have been trying in vain, by node ID. */
    private final Map<Integer, Long> owedSinceNanos = new HashMap<>();

    private long disturbedUntilNanos;

    HealthyProgress(FileSystemSimulation all) {
        this.all = all;
    }

    /** Restarts the time of all nodes, now or at the end of a stall that the simulation has injected. */
    void disturbedUntil(long nanos) {
        disturbedUntilNanos = Math.max(disturbedUntilNanos, nanos);
    }

    long calmNanos() {
        return all.nowNanos() - Math.max(disturbedUntilNanos, all.cluster().lastFaultNanos());
    }

    void asked(int nodeId) {
        owedSinceNanos.putIfAbsent(nodeId, all.nowNanos());
    }

    void answered(int nodeId, Result result) {
        if (result.isOk() || !FAILURES.contains(result.errno())) {
            owedSinceNanos.remove(nodeId);
        }
    }

    /** Returns the violation, or null if there is none. */
    @Nullable
    InvariantViolation violation() {
        for (Map.Entry<Integer, Long> owed : owedSinceNanos.entrySet()) {
            SimulatedFileSystem machine = all.machine(owed.getKey());
            SimulatedPmxcfsProcess process = machine.process();
            if (process == null || !all.isWorking() || !machine.isHealthy() || !canWrite(process)) {
                owed.setValue(all.nowNanos());
            } else if (Math.min(all.nowNanos() - owed.getValue(), calmNanos()) > boundNanos()) {
                return new InvariantViolation(
                        "HealthyProgress",
                        "at %d ms, the healthy node %d has not been able to write for %d ms: %s"
                                .formatted(
                                        all.nowNanos() / MILLI,
                                        process.nodeId(),
                                        boundNanos() / MILLI,
                                        process.waitReason()));
            }
        }
        return null;
    }

    private long boundNanos() {
        long sick = all.machines().stream()
                .filter(machine -> machine.process() != null && !machine.isHealthy())
                .count();
        return sick > 1 ? SEVERAL_SICK_BOUND_NANOS : BOUND_NANOS;
    }

    private boolean canWrite(SimulatedPmxcfsProcess process) {
        RingId ring = process.synchronizedRing();
        if (ring == null) {
            return false;
        }
        SimulatedNode node = all.cluster().node(process.nodeId());
        int[] members = node.node().services().quorum().view();
        return node.isQuorate()
                && !process.groups().hasLeftWithin(REJOIN_NANOS)
                && Arrays.stream(members).allMatch(id -> isStable(all.cluster().node(id), ring, members))
                && process.newerFilesOn().isEmpty()
                && !all.history().isMixed(process)
                && (!process.needsMajority() || all.isMajority(process.members()));
    }

    private boolean isStable(SimulatedNode node, RingId ring, int[] members) {
        return node.isRunning()
                && !node.isPaused()
                && !node.isStopping()
                && !node.isRejecting()
                && node.isAddressed()
                && !node.node().isFormingRing()
                && !node.node().services().gate().isInSync()
                && node.node().services().quorum().viewRingId().equals(ring)
                && reachesAll(node, members);
    }

    private boolean reachesAll(SimulatedNode node, int[] peers) {
        SimulatedCluster cluster = all.cluster();
        for (LinkParameters link : node.configuration().knet().links()) {
            for (int peer : peers) {
                if (cluster.mtu(link.link()) < ETHERNET_MTU
                        || !cluster.path(node.nodeId(), peer, link.link()).equals(PathFaults.NONE)) {
                    return false;
                }
            }
        }
        return true;
    }
}
