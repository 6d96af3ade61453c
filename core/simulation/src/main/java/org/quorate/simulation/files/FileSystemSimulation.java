package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;
import org.quorate.simulation.device.QdeviceSimulation;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;
import org.quorate.totem.ConfigurationChange;

/**
 * The cluster file systems of a run, one on each machine, with their workers and invariants. It observes the nodes, and
 * receives the events of its own cpg clients.
 */
public final class FileSystemSimulation implements SimulationObserver {
    /** Receives the log output of the file systems. */
    @FunctionalInterface
    public interface Listener {
        /** Receives one line of a process's log. */
        void onLine(int nodeId, Level level, String text);
    }

    /** The expensive invariants are checked only once in this many calls of {@link #check}. */
    private static final int EQUAL_EVERY = 8;

    private static final int STORED_EVERY = 50;

    private final Listener listener;
    private final Map<Integer, Set<Integer>> namedAsAwaited = new HashMap<>();
    private final List<SimulatedFileSystem> machines = new ArrayList<>();
    private final List<FileWorkloadClient> workers = new ArrayList<>();
    private final Set<Integer> withoutPower = new HashSet<>();
    private final Set<Integer> engineExited = new HashSet<>();
    private final Set<FileWorkloadClient.PendingChange> waiting = new LinkedHashSet<>();
    private final List<WriteAcknowledgement> acknowledgements = new ArrayList<>();
    private final SingleHistory history = new SingleHistory(this);
    private final List<WriteAcknowledgement> syncs = new ArrayList<>();
    private final HealthyProgress progress = new HealthyProgress(this);
    private final NoNeedlessWait waits = new NoNeedlessWait(this);
    private final WholeAppends appends = new WholeAppends();
    private final AckIntegrity ackIntegrity = new AckIntegrity();

    /** The ring that each node's engine has installed last, whether or not its services have synchronized. */
    private final Map<Integer, RingId> rings = new HashMap<>();

    private final List<LockHoldPeriod> locks = new ArrayList<>();
    private final SimulatedCluster cluster;
    private final boolean needMajority;
    private final Map<Integer, Integer> votes = new HashMap<>();
    private final Set<Set<Integer>> nodeLists = new HashSet<>();
    private @Nullable WitnessHistory witness;
    private boolean isWorking = true;
    private boolean outlivesEngines;
    private boolean replicatesStatus;
    private long nextClient = SimulatedPmxcfsProcess.FIRST_CLIENT;
    private int checks;
    private int evictions;
    private int conflictCopies;
    private long tried;
    private @Nullable InvariantViolation violation;

    /**
     * Creates the file systems. None of them runs before its machine starts.
     *
     * @param workersEach the number of workers on each machine
     * @param needMajority whether writes need running file systems with a majority of the votes, and not only a quorate
     *     ring
     */
    public FileSystemSimulation(SimulatedCluster cluster, int workersEach, boolean needMajority, Listener listener) {
        this.cluster = cluster;
        this.needMajority = needMajority;
        this.listener = listener;
        List<SimulatedNode> nodes = cluster.nodes();
        for (SimulatedNode node : nodes) {
            votes.put(node.nodeId(), node.configuredVotes());
        }
        onNodeList(votes.keySet());
        TreeStateAncestry lineage = new TreeStateAncestry();
        RandomSource seeds = RandomSource.seeded(cluster.seed() ^ 0x66_696c_6573L);
        for (SimulatedNode node : nodes) {
            SimulatedFileSystem machine =
                    new SimulatedFileSystem(this, node, lineage, RandomSource.seeded(seeds.nextLong()));
            machines.add(machine);
            withoutPower.add(node.nodeId());
            for (int worker = 1; worker <= workersEach; worker++) {
                workers.add(new FileWorkloadClient(
                        this, machine, node.nodeId() + "-" + worker, RandomSource.seeded(seeds.nextLong())));
            }
        }
    }

    /** Returns whether this cpg client belongs to a file system. */
    public static boolean isClientOfFiles(long client) {
        return client >= SimulatedPmxcfsProcess.FIRST_CLIENT;
    }

    /** Makes the processes that start from now on join the status group too. */
    public void replicateStatus() {
        replicatesStatus = true;
    }

    boolean replicatesStatus() {
        return replicatesStatus;
    }

    /** Lets the processes ask their QDevices for the witness. */
    public void witnessedBy(QdeviceSimulation devices) {
        witness = new WitnessHistory(this, devices);
    }

    Optional<WitnessHistory> witness() {
        return Optional.ofNullable(witness);
    }

    /** Starts the workers. */
    public void begin() {
        workers.forEach(worker -> worker.next(true));
    }

    /** Lets the workers finish their current operations, and then stops them. */
    public void endWork() {
        isWorking = false;
    }

    // ---- queries

    public List<SimulatedFileSystem> machines() {
        return Collections.unmodifiableList(machines);
    }

    public SimulatedFileSystem machine(int nodeId) {
        return machines.get(cluster.positionOf(nodeId));
    }

    public SimulatedCluster cluster() {
        return cluster;
    }

    /** Returns all changes that were acknowledged to workers, in the order of their acknowledgement. */
    public List<WriteAcknowledgement> acknowledgements() {
        return Collections.unmodifiableList(acknowledgements);
    }

    /** Returns the changes on which fsync has succeeded, with the times of that call. */
    public List<WriteAcknowledgement> syncs() {
        return Collections.unmodifiableList(syncs);
    }

    /** Returns how often a daemon has evicted its file system from the group. */
    public int evictions() {
        return evictions;
    }

    /** Returns whether a check has found a group waiting for newer files. */
    public boolean hasWaitedForNewerFiles() {
        return waits.hasWaited();
    }

    /** Returns how many trees have been replaced after a copy was made of them. */
    public int conflictCopies() {
        return conflictCopies;
    }

    /** Returns whether all file systems are healthy, and are synchronized in one quorate group and one ring. */
    boolean isWhole() {
        return machines.stream()
                        .allMatch(machine -> machine.isHealthy()
                                && Objects.requireNonNull(machine.process())
                                                .ringNodes()
                                                .size()
                                        == machines.size())
                && stragglers().isEmpty();
    }

    HealthyProgress progress() {
        return progress;
    }

    /** Returns the number of changes that were attempted. */
    public long tried() {
        return tried;
    }

    public List<LockHoldPeriod> locks() {
        return Collections.unmodifiableList(locks);
    }

    /** Returns the state that each worker expects of its files. */
    public List<ExpectedFileState> knownFiles() {
        return workers.stream().flatMap(worker -> worker.files().stream()).toList();
    }

    /** Returns whether writes need running file systems with a majority of the votes, and not only a quorate ring. */
    boolean needMajority() {
        return needMajority;
    }

    SingleHistory history() {
        return history;
    }

    WholeAppends appends() {
        return appends;
    }

    /** Returns whether the nodes of these processes have a majority of all configured votes. */
    public boolean isMajority(List<CpgProcessId> members) {
        return isMajorityOf(members.stream().map(CpgProcessId::nodeId).toList());
    }

    boolean isMajorityOf(Collection<Integer> nodes) {
        return nodeLists.stream()
                .anyMatch(listed -> listed.stream()
                                .mapToInt(id -> votes.getOrDefault(id, 1) * (nodes.contains(id) ? 1 : -1))
                                .sum()
                        > 0);
    }

    /** Records that a version of corosync.conf lists these nodes, so that a majority of them can commit a change. */
    public void onNodeList(Collection<Integer> listed) {
        nodeLists.add(Set.copyOf(listed));
    }

    long nowNanos() {
        return cluster.nowNanos();
    }

    void schedule(long nanos, Runnable action) {
        cluster.schedule(cluster.nowNanos() + nanos, action);
    }

    long nextClient() {
        return nextClient++;
    }

    /**
     * Returns whether the file system of {@code nodeId} has ever logged that its callers timed out while waiting for
     * {@code awaited}.
     */
    public boolean hasNamedAsAwaited(int nodeId, int awaited) {
        return namedAsAwaited.getOrDefault(nodeId, Set.of()).contains(awaited);
    }

    LogSink logOf(int nodeId) {
        return new LogSink() {
            @Override
            public void log(Domain domain, Level level, String text) {
                listener.onLine(nodeId, level, text);
            }

            @Override
            public void log(ReplicationEvent event, Domain domain, Level level, String text) {
                switch (event) {
                    case ReplicationEvent.ChecksumMismatch _ -> note(EqualTrees.checksumMismatch(nodeId, text));
                    case ReplicationEvent.CallersTimedOut timedOut ->
                        namedAsAwaited
                                .computeIfAbsent(nodeId, _ -> new HashSet<>())
                                .addAll(timedOut.nodeIds());
                }
                log(domain, level, text);
            }
        };
    }

    /**
     * Returns whether the engines of two processes are in the same ring, and their services have synchronized in it.
     * Until then, the latest deliveries may be each node's remainder of the previous ring, and the processes still
     * regard all members of that ring as members.
     */
    public boolean areInOneRing(SimulatedPmxcfsProcess one, SimulatedPmxcfsProcess other) {
        RingId ring = one.synchronizedRing();
        return ring != null
                && ring.equals(other.synchronizedRing())
                && ring.equals(rings.get(one.nodeId()))
                && ring.equals(rings.get(other.nodeId()));
    }

    // ---- reports from the workers

    boolean isWorking() {
        return isWorking;
    }

    void begins(FileWorkloadClient.PendingChange who) {
        waiting.add(who);
        tried++;
    }

    void isAnswered(FileWorkloadClient.PendingChange who) {
        waiting.remove(who);
        checkWait(who);
    }

    private void checkWait(FileWorkloadClient.PendingChange who) {
        note(who.process().boundedWaits().violation(who, cluster.nowNanos()));
    }

    /** Restarts the wait times of the callers of a resumed process, because the pause does not count. */
    void resumes(SimulatedPmxcfsProcess process) {
        waiting.stream()
                .filter(each -> each.process() == process)
                .forEach(FileWorkloadClient.PendingChange::restartTimer);
    }

    void acknowledged(WriteAcknowledgement acknowledgement, SimulatedPmxcfsProcess process) {
        acknowledgements.add(acknowledgement);
        note(MajorityWrites.violation(this, acknowledgement, process));
    }

    void synced(WriteAcknowledgement sync) {
        syncs.add(sync);
    }

    void appended(String line, WriteAcknowledgement acknowledgement, SimulatedPmxcfsProcess process) {
        note(appends.acknowledged(line, acknowledgement, process.tree()));
    }

    void applied(SimulatedPmxcfsProcess process, TreeRevision treeRevision) {
        process.applied();
        witness().ifPresent(witness -> witness.applied(process));
        note(history.applied(process, treeRevision));
    }

    /** Records that a machine has replaced its tree with that of a leader. */
    void replaced(SimulatedPmxcfsProcess process, TreeRevision own, TreeRevision taken, boolean hasCopy) {
        conflictCopies += hasCopy ? 1 : 0;
        note(history.replaced(process.nodeId(), own, taken));
        note(ConflictCopies.violation(this, process, own, taken, hasCopy));
    }

    int lockTaken(String lock, int nodeId, WriteAcknowledgement taken) {
        LockHoldPeriod holding = new LockHoldPeriod(lock, nodeId, taken, cluster.nowNanos(), Long.MAX_VALUE);
        note(ExclusiveLocks.violation(this, holding));
        locks.add(holding);
        return locks.size() - 1;
    }

    void lockReleased(int handle) {
        LockHoldPeriod held = locks.get(handle);
        locks.set(
                handle,
                new LockHoldPeriod(held.lock(), held.nodeId(), held.taken(), held.fromNanos(), cluster.nowNanos()));
    }

    // ---- what machines and nodes do

    void sentToTreeGroup(CpgProcessId sender, byte[] message) {
        ackIntegrity.sent(sender, message);
    }

    void deliveredInTreeGroup(int receiver, CpgProcessId sender, byte[] message) {
        note(ackIntegrity.delivered(receiver, sender, message));
    }

    @Override
    public void onStart(SimulatedNode node) {
        engineExited.remove(node.nodeId());
        if (withoutPower.remove(node.nodeId())) {
            machine(node.nodeId()).boot();
        }
    }

    @Override
    public void onExit(SimulatedNode node, int status, String where) {
        engineExited.add(node.nodeId());
    }

    @Override
    public void onGone(SimulatedNode node) {
        SimulatedFileSystem machine = machine(node.nodeId());
        if (outlivesEngines || engineExited.contains(node.nodeId())) {
            SimulatedPmxcfsProcess process = machine.process();
            if (process != null) {
                process.engineGone(node.incarnation());
            }
        } else {
            withoutPower.add(node.nodeId());
            machine.crashed();
        }
        machine.engineEnded();
    }

    /** From now on a file system outlives a crash of its cluster daemon, and only {@link #powerLost} ends it. */
    public void outliveEngines() {
        outlivesEngines = true;
    }

    /** Ends the file system of a machine until its cluster daemon is started again. */
    public void powerLost(int nodeId) {
        withoutPower.add(nodeId);
        machine(nodeId).powerLost();
    }

    @Override
    public void onEvent(SimulatedNode node, NodeEvent event) {
        SimulatedPmxcfsProcess process = machine(node.nodeId()).process();
        if (process != null && event instanceof NodeEvent.QuorumChanged changed) {
            process.quorumDecided(changed.ringId(), changed.quorate(), changed.members());
        }
    }

    @Override
    public void onRingConfiguration(SimulatedNode node, ConfigurationChange change) {
        if (change.kind() == ConfigurationChange.Kind.REGULAR) {
            rings.put(node.nodeId(), change.ringId());
            machine(node.nodeId())
                    .history()
                    .engineEnteredRing(Arrays.stream(change.members()).boxed().toList());
        }
    }

    @Override
    public void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        SimulatedPmxcfsProcess process = machine(node.nodeId()).process();
        if (process != null) {
            byte[] message = new byte[length];
            System.arraycopy(buffer, offset, message, 0, length);
            process.groups().delivered(client, new CpgProcessId(senderNodeId, pid), message);
        }
    }

    @Override
    public void onConfiguration(SimulatedNode node, long client, CpgConfiguration change) {
        SimulatedPmxcfsProcess process = machine(node.nodeId()).process();
        if (process != null) {
            process.groups().changed(client, change);
        }
    }

    boolean isWithoutPower(SimulatedNode node) {
        return withoutPower.contains(node.nodeId());
    }

    /** Records that a fault of a file system begins or ends. */
    void disturbed() {
        progress.disturbedUntil(nowNanos());
    }

    void evicted(NoNeedlessEviction membership) {
        evictions++;
        note(membership.evicted());
    }

    void memberLeft() {
        waits.memberLeft();
        witness().ifPresent(WitnessHistory::voteLeftBehind);
    }

    /** Is called before a process ends. */
    void ends(SimulatedNode node) {
        if (!isWithoutPower(node)) {
            witness().ifPresent(WitnessHistory::voteLeftBehind);
        }
        waits.processEnds();
        disturbed();
    }

    void ended(SimulatedFileSystem machine, SimulatedPmxcfsProcess process) {
        note(StoredTree.violation(machine, process));
        List<FileWorkloadClient.PendingChange> abandoned =
                waiting.stream().filter(each -> each.process() == process).toList();
        abandoned.forEach(waiting::remove);
        abandoned.forEach(FileWorkloadClient.PendingChange::abandon);
    }

    void doesNotStart(SimulatedFileSystem machine, String reason) {
        note(StoredTree.cannotBeLoaded(machine, reason));
    }

    /**
     * Repairs all disks, resumes all processes, and restarts those that have stopped permanently, as an operator would.
     */
    public void repair() {
        for (SimulatedFileSystem machine : machines) {
            machine.repairDisk();
            SimulatedPmxcfsProcess process = machine.process();
            machine.resume();
            if (process != null && process.hasStoppedPermanently()) {
                machine.kill();
            }
            machine.start();
        }
    }

    // ---- invariants

    private void note(@Nullable InvariantViolation found) {
        if (violation == null) {
            violation = found;
        }
    }

    /**
     * Checks that all invariants have held so far.
     *
     * @throws InvariantViolation for the first violation
     */
    public void check() {
        waiting.forEach(this::checkWait);
        note(progress.violation());
        witness().ifPresent(WitnessHistory::sample);
        if (++checks % EQUAL_EVERY == 0) {
            machines.stream()
                    .map(SimulatedFileSystem::process)
                    .filter(Objects::nonNull)
                    .forEach(process -> note(waits.violation(process)));
            note(EqualTrees.violation(this));
        }
        if (checks % STORED_EVERY == 0) {
            for (SimulatedFileSystem machine : machines) {
                SimulatedPmxcfsProcess process = machine.process();
                if (process != null) {
                    note(StoredTree.violation(machine, process));
                }
            }
        }
        if (violation != null) {
            throw violation;
        }
    }

    /** Describes the file systems that have not converged after the repair. The list is empty if all have. */
    public List<String> stragglers() {
        return FilesRecovery.stragglers(this);
    }

    /**
     * Checks the invariants that hold once everything is repaired and the workers have stopped.
     *
     * @throws InvariantViolation for the first violation
     */
    public void checkAtRest() {
        check();
        note(FilesRecovery.violation(this));
        note(EqualTrees.violationAtRest(this));
        note(SyncedWrites.violation(this));
        note(AcknowledgedWrites.violation(this));
        SimulatedPmxcfsProcess any = machines.getFirst().process();
        if (any != null) {
            note(appends.violation(any.tree(), machines.getFirst().store().state()));
        }
        if (violation != null) {
            throw violation;
        }
    }
}
