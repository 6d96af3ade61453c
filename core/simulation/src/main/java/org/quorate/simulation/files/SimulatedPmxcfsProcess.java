package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.KvStoreUpdate;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.node.ReplicatedTreeWriter;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.simulation.SimulatedNode;

/**
 * One simulated pmxcfs process, from its start to its exit. Like the daemon, it keeps one connection for quorum and one
 * for each group. Events arrive on each connection in order, slightly after they happen, and requests wait while the
 * engine does not accept them. In the daemon each connection has its own thread, so any of them may fall far behind the
 * others.
 */
public final class SimulatedPmxcfsProcess {
    /** The lowest cpg client number of a file system. The clients of other traffic have smaller numbers. */
    static final long FIRST_CLIENT = 1000;

    private final SimulatedFileSystem machine;
    private final SimulatedNode node;
    private final int pid;
    private final Tree tree;
    private final NodeStatus status;
    private final @Nullable CommitLog commitLog;
    private final ReplicatedTreeWriter writing;
    private final ProcessScheduler scheduler;
    private final SimulatedQuorumConnection quorum;
    private final SimulatedGroupConnections groups;

    private BoundedWaits boundedWaits;

    /** Whether the engine has reported a loss of quorum, or the group was left, since the last change was applied. */
    private boolean isInterrupted = true;

    /** The callers of {@link #request} that have no answer yet. */
    private final Map<Long, Consumer<@Nullable Result>> requests = new LinkedHashMap<>();

    private long lastRequest;
    private final List<Runnable> blockedReaders = new ArrayList<>();

    SimulatedPmxcfsProcess(SimulatedFileSystem machine, int pid, Tree tree, @Nullable CommitLog commitLog) {
        this.machine = machine;
        this.node = machine.node();
        this.pid = pid;
        this.tree = tree;
        this.commitLog = commitLog;
        FileSystemSimulation all = machine.all();
        this.scheduler =
                new ProcessScheduler(all, machine.random(), () -> all.history().noteLog(this));
        this.status = new NodeStatus("node" + node.nodeId(), machine.wallClock(), pid, all.logOf(node.nodeId()));
        this.writing = new ReplicatedTreeWriter(
                tree,
                commitLog,
                (_, _) -> machine.store().keepCopy(),
                done -> machine.store().syncInBackground(isSynced -> scheduler.later(0, () -> done.accept(isSynced))),
                status,
                "10.77.0." + node.nodeId(),
                reload -> {},
                ReplicationSettings.DEFAULT,
                () -> new ClockReading(machine.wallClock(), machine.elapsedSeconds()),
                all.logOf(node.nodeId()));
        Runnable onInterruption = () -> isInterrupted = true;
        this.quorum = new SimulatedQuorumConnection(machine, scheduler, writing, onInterruption);
        this.boundedWaits = quorum.boundedWaits();
        this.groups = new SimulatedGroupConnections(
                machine, id(), scheduler, quorum, writing, commitLog != null, onInterruption);
        writing.connectedBy(PmxcfsGroup.DCDB, groups.connectionTo(PmxcfsGroup.DCDB));
        all.witness()
                .ifPresent(witness -> writing.witnessedBy((request, caller) -> witness.devices.askWitness(
                        node.nodeId(), request, answer -> scheduler.later(0, () -> caller.accept(answer)))));
        if (all.replicatesStatus()) {
            writing.connectedBy(PmxcfsGroup.KVSTORE, groups.connectionTo(PmxcfsGroup.KVSTORE));
        }
    }

    // ---- queries

    public int nodeId() {
        return node.nodeId();
    }

    CpgProcessId id() {
        return new CpgProcessId(node.nodeId(), pid);
    }

    public NodeStatus status() {
        return status;
    }

    public Tree tree() {
        return tree;
    }

    @Nullable
    CommitLog commitLog() {
        return commitLog;
    }

    SimulatedGroupConnections groups() {
        return groups;
    }

    BoundedWaits boundedWaits() {
        return boundedWaits;
    }

    /** Returns whether the process has got SIGSTOP, or is blocked by its disk. */
    public boolean isPaused() {
        return scheduler.isPaused();
    }

    /** Returns whether the process has been in a quorate group ever since it last applied a change. */
    boolean isCurrent() {
        return !isInterrupted;
    }

    void applied() {
        isInterrupted &= !(quorum.isEngineQuorate() && !scheduler.hasUnreadEvents() && mode() == SyncMode.SYNCED);
    }

    /** Returns the absent nodes for which writes wait, because they may have newer files. */
    public List<Integer> newerFilesOn() {
        return writing.progress().map(ReplicationProgress::newerFilesOn).orElse(List.of());
    }

    /** Returns whether a write would complete now, provided that the ring orders messages. */
    public boolean takesWrites() {
        // Stalls are counted in whole seconds, so a count of 1 can be a call that has only just begun.
        return isQuorate()
                && !isPaused()
                && !tree.hasFailed()
                && (!needsMajority() || machine.all().isMajority(members()))
                && writing.progress()
                        .filter(now -> now.mode() == SyncMode.SYNCED
                                && now.newerFilesOn().isEmpty()
                                && now.stalledSeconds() <= 1)
                        .isPresent();
    }

    String waitReason() {
        return writing.progress().map(ReplicationProgress::reason).orElse("");
    }

    /** Returns the nodes of {@link #members}. */
    public Set<Integer> memberNodes() {
        return members().stream().map(CpgProcessId::nodeId).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the nodes of the last ring that the process has heard of. */
    List<Integer> ringNodes() {
        return quorum.heardNodes();
    }

    /** Returns whether the votes of the nodes alone decide quorum. */
    boolean isQuorumArithmetic() {
        return quorum.isArithmetic();
    }

    /** Returns whether the process believes that it may write. */
    public boolean isQuorate() {
        return writing.isQuorate();
    }

    /** Returns its mode in the group that replicates the tree, or null before it has connected to an engine. */
    public @Nullable SyncMode mode() {
        return writing.mode(PmxcfsGroup.DCDB);
    }

    /** Returns whether the process must be restarted before it can take part again. */
    boolean hasStoppedPermanently() {
        SyncMode now = mode();
        return now != null && now.isFinal();
    }

    /** Returns the members of the group that replicates the tree, as this process knows them. */
    public List<CpgProcessId> members() {
        return writing.members(PmxcfsGroup.DCDB);
    }

    /** Returns whether the process has handled everything that its engine has delivered. */
    public boolean isUpToDate() {
        return !scheduler.hasUnreadEvents() && !isPaused();
    }

    /**
     * Returns whether a write needs running file systems with a majority of the votes, according to the latest quorum
     * information.
     */
    public boolean needsMajority() {
        return quorum.isArithmetic() && machine.all().needMajority();
    }

    /** Returns the ring in which the engine's services have last synchronized, or null if there is no engine. */
    @Nullable
    RingId synchronizedRing() {
        return quorum.hasEngine() ? node.node().services().quorum().viewRingId() : null;
    }

    // ---- lifecycle

    void start() {
        scheduler.whenRunning(this::lookForEngine);
        scheduler.whenRunning(this::tick);
    }

    /** Says goodbye to the group, and then runs the action that ends the process. */
    void stop(Runnable exit) {
        scheduler.whenRunning(() -> {
            writing.stop();
            machine.store().syncOnOwnerThread();
            scheduler.whenRunning(() -> {
                groups.flush();
                exit.run();
            });
        });
    }

    void end() {
        scheduler.end();
        groups.close();
        List.copyOf(requests.keySet()).forEach(request -> answer(request, null));
        releaseReaders();
    }

    void pause() {
        scheduler.pause();
    }

    void resume() {
        scheduler.resume();
        catchUp();
    }

    void block() {
        scheduler.block();
    }

    void unblock() {
        scheduler.unblock();
        catchUp();
    }

    private void catchUp() {
        machine.all().resumes(this);
        scheduler.catchUp();
        releaseReaders();
    }

    /** Runs the action once this paused process is resumed or ends, which is when a blocked read returns. */
    public void afterPause(Runnable action) {
        blockedReaders.add(action);
    }

    private void releaseReaders() {
        blockedReaders.forEach(Runnable::run);
        blockedReaders.clear();
    }

    private void tick() {
        quorum.readTimeouts();
        writing.tick();
        // A shorter timeout binds the waiting callers only now that the tick has answered them.
        boundedWaits = quorum.boundedWaits();
        if (machine.neverWaits()) {
            machine.acceptStaleFiles();
        }
        scheduler.later(ProcessScheduler.SECOND, this::tick);
    }

    // ---- the engine

    private void lookForEngine() {
        quorum.tryToConnect(id());
        scheduler.later(ProcessScheduler.SECOND, this::lookForEngine);
    }

    void engineGone(int incarnation) {
        quorum.engineGone(incarnation, groups::engineLost);
    }

    /**
     * Notifies the process of a new ring and of its quorum decision. Both are sent here, because nothing is delivered
     * between a ring's notification in the groups and its first decision.
     */
    void quorumDecided(RingId ring, boolean quorate, List<Integer> nodes) {
        if (quorum.engineIncarnation() != node.incarnation()) {
            return;
        }
        boolean isDeviceVoteLost = quorum.isDeviceVoteLost(ring, quorate);
        if (!ring.equals(quorum.engineRing())) {
            groups.ringChanged(ring);
        }
        quorum.decided(ring, quorate, nodes);
        if (isDeviceVoteLost) {
            // This stands for the real process's DeviceVoteCheck.
            groups.awaitQuorumNotifications();
        }
    }

    // ---- changes

    /** Receives the result of a change. */
    @FunctionalInterface
    interface Caller {
        /**
         * Reports the result.
         *
         * @param isApplied whether the group decided on the change, as opposed to this process by itself
         */
        void answer(Result result, boolean isApplied);
    }

    /** Requests a change of the tree, as a system call on the mount does. */
    void change(Operation operation, Caller caller) {
        call(answer -> writing.change(operation, answer), caller);
    }

    /**
     * Makes changes for a program other than the workers. They are sent together, in this order.
     *
     * @param caller gets the result of the last one, or null if the process ends first
     */
    public void request(List<Operation> operations, Consumer<@Nullable Result> caller) {
        long number = ++lastRequest;
        requests.put(number, caller);
        scheduler.later(scheduler.latency(), () -> {
            operations.subList(0, operations.size() - 1).forEach(each -> writing.change(each, _ -> {}));
            writing.change(operations.getLast(), result -> answer(number, result));
        });
    }

    private void answer(long request, @Nullable Result result) {
        Consumer<@Nullable Result> caller = requests.remove(request);
        if (caller != null) {
            caller.accept(result);
        }
    }

    /** Sets a key of this node's status and sends it to the status group, as pvestatd does. */
    public void publish(String key, byte[] value) {
        scheduler.later(scheduler.latency(), () -> {
            if (status.setOwn(key, value, machine.elapsedSeconds())) {
                writing.tellOthers(KvStoreUpdate.SUBTYPE, new KvStoreUpdate(key, value).encode());
            }
        });
    }

    void append(TreePath path, byte[] data, Caller caller) {
        call(answer -> writing.append(path, data, answer), caller);
    }

    /** Calls fsync. The caller gets no answer if the process ends first. */
    public void sync(Consumer<Result> caller) {
        scheduler.later(0, () -> writing.sync(caller));
    }

    boolean markQuorumForced() {
        return writing.markQuorumForced();
    }

    boolean acceptStaleFiles() {
        return writing.acceptStaleFiles();
    }

    private void call(Consumer<Consumer<Result>> request, Caller caller) {
        scheduler.later(scheduler.latency(), () -> {
            // The group always answers later, so a request that is answered at once was not sent.
            boolean[] isSent = new boolean[1];
            request.accept(result -> caller.answer(result, isSent[0]));
            isSent[0] = true;
        });
    }
}
