package org.quorate.simulation.files;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.simulation.device.QdeviceSimulation;

/** Tracks, from the faults alone, what two nodes can expect of their witness (docs/internals/witness.md#guarantees). */
final class WitnessHistory {
    /** After this time without a fault, the QDevices have connected again, and the nodes have polled and agreed. */
    private static final long AGREED_AFTER_NANOS = 30_000_000_000L;

    private final FileSystemSimulation all;
    final QdeviceSimulation devices;

    /** The nodes that lack nothing, and that the witness would vouch for. */
    private final Set<Integer> upToDate = new HashSet<>();

    /** The nodes whose peer has had quorum without them since the two were last together. */
    private final Set<Integer> overtaken = new HashSet<>();

    /** The nodes that have had quorum without their peer, and have not yet applied a change in a term of their own. */
    private final Set<Integer> withoutOwnTerm = new HashSet<>();

    private long lastUnsoundNanos = Long.MIN_VALUE;
    private long soundSinceNanos;
    private int diskFaults;
    private int diskFaultsWhenAgreed = -1;
    private int forgottenWrites;

    WitnessHistory(FileSystemSimulation all, QdeviceSimulation devices) {
        this.all = all;
        this.devices = devices;
    }

    void sample() {
        if (forgottenWrites != devices.forgottenWrites()) {
            forgottenWrites = devices.forgottenWrites();
            all.machines().forEach(machine -> machine.history().add(StaleWriteCause.UNWITNESSED_TERM));
        }
        if (!overtaken.isEmpty() && all.isWhole()) {
            overtaken.clear();
            withoutOwnTerm.clear();
        }
        if (!devices.areWitnessesSound()) {
            lastUnsoundNanos = all.nowNanos();
        }
        List<SimulatedFileSystem> machines = all.machines();
        for (SimulatedFileSystem machine : machines) {
            SimulatedPmxcfsProcess process = machine.process();
            if (machines.size() != 2 || process == null || !awaitsWitness(process)) {
                continue;
            }
            if (!devices.areWitnessesSound()) {
                all.disturbed();
            } else if (!process.isCurrent()) {
                // A has booted and evicted B, and a qnetd has restarted unnoticed. Unlike a node that is current, A
                // cannot go on without its answer: the mutant terms-witness-any-record does, and loses a change.
                all.progress().disturbedUntil(devices.lastServerStartNanos());
            }
        }
        if (machines.size() != 2) {
            diskFaultsWhenAgreed = -1;
        } else if (diskFaults != devices.diskFaults()
                || !all.isWhole()
                || !devices.areWitnessesSound()
                || machines.stream().anyMatch(this::isInMixedGroup)) {
            soundSinceNanos = all.nowNanos();
            diskFaults = devices.diskFaults();
        } else if (Math.min(all.nowNanos() - soundSinceNanos, all.progress().calmNanos()) >= AGREED_AFTER_NANOS) {
            diskFaultsWhenAgreed = diskFaults;
            machines.forEach(machine -> upToDate.add(machine.node().nodeId()));
        }
        if (machines.stream()
                .anyMatch(machine -> machine.disk().mode() != DiskLatency.Mode.SOUND
                        || machine.store().isFailing())) {
            upToDate.clear();
        }
    }

    private static boolean awaitsWitness(SimulatedPmxcfsProcess process) {
        return process.members().size() == 1 && process.mode() == SyncMode.START_SYNC;
    }

    private boolean isInMixedGroup(SimulatedFileSystem machine) {
        return machine.history().causes().contains(StaleWriteCause.MIXED_GROUP);
    }

    /** Returns whether both nodes have agreed on a witness whose disk has had no fault since. */
    boolean isTrusted() {
        return diskFaultsWhenAgreed == devices.diskFaults();
    }

    /** Records that a node has quorum in a ring. If that ring has both nodes, they may be about to begin another term. */
    void quorumHeard(int nodeId, List<Integer> ring) {
        upToDate.removeIf(node -> node != nodeId || ring.size() > 1);
        if (all.machines().size() == 2) {
            all.machines().stream()
                    .map(machine -> machine.node().nodeId())
                    .filter(node -> !ring.contains(node))
                    .filter(overtaken::add)
                    .forEach(_ -> withoutOwnTerm.add(nodeId));
        }
    }

    void applied(SimulatedPmxcfsProcess process) {
        if (process.members().size() == 1) {
            withoutOwnTerm.remove(process.nodeId());
        }
    }

    /**
     * Returns whether a node cannot know that its peer has not written, because the peer is back in the ring before the node has begun
     * a term, and qnetd has been out of reach since the given time. The mutant {@code terms-witness-overtaken} goes on, and loses a change.
     */
    boolean cannotRuleOutOvertaking(SimulatedPmxcfsProcess process, long sinceNanos) {
        return withoutOwnTerm.contains(process.nodeId())
                && process.ringNodes().size() > 1
                && lastUnsoundNanos >= sinceNanos;
    }

    boolean isOvertaken(int nodeId) {
        return overtaken.contains(nodeId);
    }

    /** Records that a process has left the group although its node may go on voting. */
    void voteLeftBehind() {
        upToDate.clear();
    }

    /** Returns whether the witness knows that this node need not wait for its peer. */
    boolean vouchesFor(int nodeId) {
        return isTrusted() && upToDate.contains(nodeId);
    }
}
