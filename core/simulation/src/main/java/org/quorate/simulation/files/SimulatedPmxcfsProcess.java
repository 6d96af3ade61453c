package org.quorate.simulation.files;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.JoinCounts;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.KvStoreUpdate;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.node.ReplicatedTreeWriter;
import org.quorate.clusterfs.node.WriteQuorumRule;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.replication.CpgGroupConnection;
import org.quorate.clusterfs.replication.DeliveredMessage;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.JoinCountReader;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.QuorumView;
import org.quorate.services.cpg.CpgMember;
import org.quorate.services.votequorum.VotequorumInfo;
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

    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;
    private static final int LONGEST_STALL_MILLIS = 1_500;
    private static final int KEPT_VIEWS = 3;
    private static final int SHORT_LOG_BYTES = 64;
    private static final long RETRY_NANOS = 5 * MILLI;
    private static final long LEAVE_NANOS = 2 * SECOND;
    private static final long VOTES_EVERY_NANOS = 10 * SECOND;
    /**
     * The votequorum flags under which quorum is not a plain majority. Only {@link MajorityWrites} uses them, because
     * it must not rely on the rule that it checks to decide when a majority is needed.
     */
    private static final int MORE_THAN_ARITHMETIC = VotequorumInfo.TWO_NODE
            | VotequorumInfo.LAST_MAN_STANDING
            | VotequorumInfo.AUTO_TIE_BREAKER
            | VotequorumInfo.QDEVICE_REGISTERED;

    private final SimulatedFileSystem machine;
    private final SimulatedNode node;
    private final RandomSource random;
    private final int pid;
    private final Tree tree;
    private final NodeStatus status;
    private final @Nullable CommitLog commitLog;
    private final ReplicatedTreeWriter writing;
    private final Map<PmxcfsGroup, Membership> current = new EnumMap<>(PmxcfsGroup.class);
    private final Map<Long, Membership> clients = new HashMap<>();
    private final ArrayDeque<Runnable> whilePaused = new ArrayDeque<>();
    private final ConnectionQueue quorumLane = new ConnectionQueue();

    private boolean isStopped;
    /** The number of disk requests for which the owner thread waits. */
    private int blockingRequests;

    private long stalledUntilNanos;
    private long leftNanos = Long.MIN_VALUE;
    /** Whether the engine has reported a loss of quorum, or the group was left, since the last change was applied. */
    private boolean isInterrupted = true;

    private boolean isOver;
    /** The incarnation of the engine that this process is connected to, or 0 if it is not connected. */
    private int engine;

    private boolean heardQuorate;
    private RingId heardRing = RingId.NONE;
    private List<Integer> heardNodes = List.of();
    private boolean isArithmetic;
    private boolean hasDevice;

    /** The engine's latest quorum decision, whether or not this process has been notified of it. */
    private boolean isEngineQuorate;

    private RingId engineRing = RingId.NONE;
    private RingId countedRing = RingId.NONE;
    private JoinCounts heardJoins = JoinCounts.NONE;
    private JoinCounts engineJoins = JoinCounts.NONE;
    private long quorateDeliveryNanos = -1;

    /**
     * The most recent views that this process was given. It may still be working on an earlier one while it waits for a
     * quorum decision.
     */
    private final ArrayDeque<View> views = new ArrayDeque<>();

    private int unread;

    /** The callers of {@link #request} that have no answer yet. */
    private final Map<Long, Consumer<@Nullable Result>> requests = new LinkedHashMap<>();

    private long lastRequest;
    private final List<Runnable> blockedReaders = new ArrayList<>();

    SimulatedPmxcfsProcess(SimulatedFileSystem machine, int pid, Tree tree, @Nullable CommitLog commitLog) {
        this.machine = machine;
        this.node = machine.node();
        this.random = machine.random();
        this.pid = pid;
        this.tree = tree;
        this.commitLog = commitLog;
        FileSystemSimulation all = machine.all();
        this.status = new NodeStatus("node" + node.nodeId(), machine.wallClock(), pid, all.logOf(node.nodeId()));
        this.writing = new ReplicatedTreeWriter(
                tree,
                commitLog,
                (_, _) -> machine.store().keepCopy(),
                done -> machine.store().syncInBackground(isSynced -> later(0, () -> done.accept(isSynced))),
                status,
                "10.77.0." + node.nodeId(),
                reload -> {},
                ReplicationSettings.DEFAULT,
                () -> new ClockReading(machine.wallClock(), machine.elapsedSeconds()),
                all.logOf(node.nodeId()));
        writing.connectedBy(PmxcfsGroup.DCDB, new SimulatedGroupConnection(PmxcfsGroup.DCDB));
        if (all.replicatesStatus()) {
            writing.connectedBy(PmxcfsGroup.KVSTORE, new SimulatedGroupConnection(PmxcfsGroup.KVSTORE));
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

    /** Returns when the engine last delivered a message to this process while it was quorate; negative if it never has. */
    long quorateDeliveryNanos() {
        return quorateDeliveryNanos;
    }

    /** Returns whether the engine was ever quorate while it delivered a message to the group that this process now works in. */
    boolean wasGroupQuorate() {
        return views.stream().anyMatch(view -> view.wasQuorate && view.members.equals(Set.copyOf(members())));
    }

    /** Returns whether the process has got SIGSTOP, or is blocked by its disk. */
    public boolean isPaused() {
        return isStopped || blockingRequests > 0;
    }

    /** Returns whether the process is paused, or the thread of one of its connections stalls. */
    boolean isHeldUp() {
        return isPaused() || machine.all().nowNanos() < stalledUntilNanos;
    }

    /** Returns whether the process is outside of its group, and has left it at most this many ns ago. */
    boolean hasLeftWithin(long nanos) {
        return !current.containsKey(PmxcfsGroup.DCDB)
                && leftNanos >= machine.all().nowNanos() - nanos;
    }

    /** Returns whether the process has been in a quorate group ever since it last applied a change. */
    boolean isCurrent() {
        return !isInterrupted;
    }

    void applied() {
        isInterrupted &= !(isEngineQuorate && unread == 0 && mode() == SyncMode.SYNCED);
    }

    /** Returns the absent nodes for which writes wait, because they may have newer files. */
    public List<Integer> newerFilesOn() {
        return writing.progress().map(ReplicationProgress::newerFilesOn).orElse(List.of());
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
        return heardNodes;
    }

    /** Returns whether the votes of the nodes alone decide quorum. */
    boolean isQuorumArithmetic() {
        return isArithmetic;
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
        return unread == 0 && !isPaused();
    }

    /**
     * Returns whether a write needs running file systems with a majority of the votes, according to the latest quorum
     * information.
     */
    public boolean needsMajority() {
        return isArithmetic && machine.all().needMajority();
    }

    // ---- lifecycle

    void start() {
        whenRunning(this::lookForEngine);
        whenRunning(this::tick);
    }

    /** Says goodbye to the group, and then runs the action that ends the process. */
    void stop(Runnable exit) {
        whenRunning(() -> {
            writing.stop();
            machine.store().syncOnOwnerThread();
            whenRunning(() -> {
                List.copyOf(current.values()).forEach(this::sendNext);
                exit.run();
            });
        });
    }

    void end() {
        isOver = true;
        clients.keySet().forEach(client -> disconnect(client, engine));
        List.copyOf(requests.keySet()).forEach(request -> answer(request, null));
        releaseReaders();
    }

    void pause() {
        isStopped = true;
    }

    void resume() {
        isStopped = false;
        catchUp();
    }

    void block() {
        blockingRequests++;
    }

    void unblock() {
        blockingRequests--;
        catchUp();
    }

    private void catchUp() {
        machine.all().resumes(this);
        while (!whilePaused.isEmpty() && !isPaused()) {
            run(whilePaused.remove());
        }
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

    /**
     * Runs an action in this process after a delay in ns. If the process is paused then, the action runs when it is
     * resumed.
     */
    private void later(long nanos, Runnable action) {
        machine.all().schedule(nanos, () -> whenRunning(action));
    }

    private void whenRunning(Runnable action) {
        if (isPaused()) {
            whilePaused.add(action);
        } else {
            run(action);
        }
    }

    private void run(Runnable action) {
        if (!isOver) {
            action.run();
            machine.all().history().noteLog(this);
        }
    }

    private long latency() {
        return (50 + random.nextInt(random.nextInt(20) == 0 ? 30_000 : 500)) * 1_000L;
    }

    /** A connection to the engine. Its events are handled in order. */
    private final class ConnectionQueue {
        private long lastNanos;

        /** The messages at the end of this connection's queue, if they have not been read yet. */
        private @Nullable List<DeliveredMessage> batch;

        /** Queues a message. It is usually read in one batch with those that are still waiting. */
        void addMessage(DeliveredMessage message, Consumer<List<DeliveredMessage>> reader) {
            if (batch == null || batch.isEmpty() || random.nextInt(4) == 0) {
                List<DeliveredMessage> next = new ArrayList<>();
                add(() -> {
                    List<DeliveredMessage> read = List.copyOf(next);
                    next.clear();
                    reader.accept(read);
                });
                batch = next;
            }
            batch.add(message);
        }

        /** Makes the following events wait for those that another connection has queued so far. */
        void continueAfter(ConnectionQueue other) {
            lastNanos = Math.max(lastNanos, other.lastNanos + 1);
            batch = null;
        }

        void add(Runnable action) {
            add(action, 0);
        }

        /**
         * Queues an event whose order relative to another connection matters. The thread of this connection may stall
         * before it.
         */
        void addStalling(Runnable action) {
            add(action, random.nextInt(3) == 0 ? random.nextInt(LONGEST_STALL_MILLIS) * MILLI : 0);
        }

        private void add(Runnable action, long stallNanos) {
            long at = Math.max(machine.all().nowNanos() + latency() + stallNanos, lastNanos);
            lastNanos = at;
            if (stallNanos > 0) {
                stalledUntilNanos = Math.max(stalledUntilNanos, at);
                machine.all().progress().disturbedUntil(at);
            }
            batch = null;
            unread++;
            later(at - machine.all().nowNanos(), () -> {
                unread--;
                action.run();
            });
        }
    }

    private void tick() {
        writing.tick();
        if (machine.neverWaits()) {
            machine.acceptStaleFiles();
        }
        later(SECOND, this::tick);
    }

    // ---- the engine

    private void lookForEngine() {
        if (engine == 0 && node.isRunning() && !node.isPaused()) {
            engine = node.incarnation();
            writing.clusterChanged(information());
            QuorumView now = node.node().quorumStatus();
            isEngineQuorate = now.quorate();
            engineRing = now.ringId();
            heardQuorate = isEngineQuorate;
            heardRing = engineRing;
            heardNodes = now.members().stream().map(QuorumView.Voter::nodeId).toList();
            engineJoins = joinCounts(heardNodes);
            readVotes();
            writing.identified(id(), engine);
            later(VOTES_EVERY_NANOS, this::readVotesNowAndThen);
        }
        later(SECOND, this::lookForEngine);
    }

    void engineGone(int incarnation) {
        if (engine == incarnation) {
            quorumLane.add(this::lostEngine);
        }
    }

    private void lostEngine() {
        if (engine != 0 && !(node.isRunning() && node.incarnation() == engine)) {
            engine = 0;
            heardQuorate = false;
            writing.quorumUnknown();
            List.copyOf(current.values()).forEach(this::forget);
            clients.clear();
        }
    }

    /**
     * Notifies the process of a new ring and of its quorum decision. Both are sent here, because nothing is delivered
     * between a ring's notification in the groups and its first decision.
     */
    void quorumDecided(RingId ring, boolean quorate, List<Integer> nodes) {
        if (engine != node.incarnation()) {
            return;
        }
        boolean isDeviceVoteLost = hasDevice && isEngineQuorate && !quorate && ring.equals(engineRing);
        isEngineQuorate = quorate;
        JoinCounts joins = joinCounts(nodes);
        isInterrupted |= !quorate || hasChangedSides(engineJoins, joins);
        engineJoins = joins;
        if (!ring.equals(engineRing)) {
            engineRing = ring;
            current.values().stream().filter(membership -> membership.isMember).forEach(this::notifyRing);
        }
        int from = engine;
        quorumLane.addStalling(() -> {
            if (engine == from) {
                heardQuorate = quorate;
                heardRing = ring;
                heardNodes = nodes;
                readVotes();
            }
        });
        Membership files = current.get(PmxcfsGroup.DCDB);
        if (isDeviceVoteLost && files != null) {
            // This stands for the real process's DeviceVoteCheck.
            files.connectionQueue.continueAfter(quorumLane);
        }
    }

    private void notifyRing(Membership membership) {
        RingId ring = engineRing;
        membership.connectionQueue.add(() -> {
            if (current.get(membership.group) == membership) {
                writing.ringChanged(membership.group, ring);
            }
        });
    }

    private boolean hasEngine() {
        return engine != 0 && node.isRunning() && node.incarnation() == engine;
    }

    private void readVotesNowAndThen() {
        if (hasEngine()) {
            if (machine.all().needMajority() || writing.waitsForNewerFiles()) {
                readVotes();
            }
            later(VOTES_EVERY_NANOS, this::readVotesNowAndThen);
        }
    }

    private void readVotes() {
        if (!hasEngine()) {
            return;
        }
        if (node.isPaused()) {
            later(RETRY_NANOS, this::readVotes);
            return;
        }
        VotequorumInfo votes = node.node().quorumStatus().votes();
        hasDevice = votes != null && votes.qdeviceVotes() > 0;
        isArithmetic = votes != null && (votes.flags() & MORE_THAN_ARITHMETIC) == 0;
        // The real process does not read the votes of a ring without quorum.
        WriteQuorumRule rule = votes == null || !heardQuorate
                ? WriteQuorumRule.ofRing(information())
                : WriteQuorumRule.of(report(votes), information(), machine.all().needMajority());
        if (votes != null) {
            int configured =
                    rule.votes().values().stream().mapToInt(Integer::intValue).sum();
            machine.history()
                    .quorumHeard(machine.all().nowNanos(), heardQuorate, heardRing, heardNodes, votes, configured);
        }
        if (heardQuorate && !heardRing.equals(countedRing)) {
            countedRing = heardRing;
            JoinCounts joins = joinCounts(heardNodes);
            // A process that reads the counts late cannot tell two ring changes from one.
            isInterrupted |= hasChangedSides(heardJoins, joins);
            heardJoins = joins;
        }
        writing.quorumChanged(heardRing, heardQuorate, rule.inRing(heardNodes, heardJoins));
    }

    private boolean hasChangedSides(JoinCounts before, JoinCounts after) {
        Set<Integer> stayed = after.stayedSince(before);
        return after.hasJoinSince(before)
                && !stayed.containsAll(before.byNode().keySet())
                && !machine.all().isMajorityOf(stayed);
    }

    private JoinCounts joinCounts(List<Integer> nodes) {
        return JoinCountReader.read(
                key -> Optional.ofNullable(node.node().cmap().get(key)), nodes);
    }

    private static WriteQuorumRule.Report report(VotequorumInfo votes) {
        return new WriteQuorumRule.Report(
                votes.flags(), votes.quorum(), votes.highestExpected(), votes.totalVotes(), votes.qdeviceVotes());
    }

    /** Returns the cluster as the engine's cmap describes it. */
    private ClusterInformation information() {
        List<ClusterInformation.Node> nodes = new ArrayList<>();
        SortedMap<String, CmapValue> map = node.node().cmap().withPrefix("nodelist.node.");
        map.forEach((key, value) -> {
            if (key.endsWith(".nodeid")) {
                String prefix = key.substring(0, key.length() - "nodeid".length());
                CmapValue name = map.get(prefix + "name");
                CmapValue votes = map.get(prefix + "quorum_votes");
                nodes.add(new ClusterInformation.Node(
                        name == null ? "node" + value.asLong() : name.asString(),
                        (int) value.asLong(),
                        votes == null ? 1 : (int) votes.asLong()));
            }
        });
        return new ClusterInformation("simulated", 1, nodes);
    }

    // ---- groups

    /** The members of a group between two changes. */
    private static final class View {
        private final Set<CpgProcessId> members;
        private boolean wasQuorate;

        View(List<CpgProcessId> members) {
            this.members = Set.copyOf(members);
        }
    }

    /** One membership in a group, from join to leave. */
    private final class Membership {
        private final PmxcfsGroup group;
        private final long client;
        private final ConnectionQueue connectionQueue;
        private final ArrayDeque<byte[]> outgoing = new ArrayDeque<>();
        private final NoNeedlessEviction eviction = new NoNeedlessEviction(machine.all(), SimulatedPmxcfsProcess.this);
        private boolean isJoined;
        private View view = new View(List.of());
        private boolean isMember;
        private boolean isSending;
        private boolean isLeaving;

        Membership(PmxcfsGroup group, long client, ConnectionQueue connectionQueue) {
            this.group = group;
            this.client = client;
            this.connectionQueue = connectionQueue;
        }
    }

    private final class SimulatedGroupConnection implements CpgGroupConnection {
        private final PmxcfsGroup group;

        SimulatedGroupConnection(PmxcfsGroup group) {
            this.group = group;
        }

        @Override
        public void join() {
            Membership membership = new Membership(group, machine.all().nextClient(), new ConnectionQueue());
            isInterrupted |= group == PmxcfsGroup.DCDB;
            if (group == PmxcfsGroup.DCDB && commitLog != null) {
                // This stands for the flag with which the real process agrees to evictions in its join.
                membership.outgoing.add(DcdbExtensionMessage.alive(machine.wallClock()));
            }
            current.put(group, membership);
            later(latency(), () -> tryToJoin(membership));
        }

        @Override
        public void leave() {
            Membership membership = current.get(group);
            if (membership != null) {
                later(latency(), () -> tryToLeave(membership));
            }
        }

        @Override
        public boolean multicast(byte[] message) {
            Membership membership = current.get(group);
            if (membership == null) {
                return false;
            }
            boolean isState = message[0] == PmxcfsMessage.STATE && message[1] == 0;
            if (group == PmxcfsGroup.DCDB && isState) {
                byte[] index = new byte[message.length - PmxcfsMessage.STATE_HEADER];
                System.arraycopy(message, PmxcfsMessage.STATE_HEADER, index, 0, index.length);
                machine.store().announce(index);
            }
            if (group == PmxcfsGroup.DCDB) {
                machine.all().sentToTreeGroup(id(), message);
            }
            membership.outgoing.add(group == PmxcfsGroup.KVSTORE && isState ? withShortLog(message) : message);
            if (membership.isJoined && !membership.isSending) {
                membership.isSending = true;
                later(latency(), () -> sendNext(membership));
            }
            return true;
        }
    }

    /**
     * Cuts the cluster log in a state of the status group, which is always empty here. At its full 128 KiB, the buffers of all pairs of
     * nodes would take gigabytes.
     */
    private static byte[] withShortLog(byte[] state) {
        byte[] cut = Arrays.copyOf(state, PmxcfsMessage.STATE_HEADER + SHORT_LOG_BYTES);
        Endian.LITTLE.putInt(cut, PmxcfsMessage.STATE_HEADER, SHORT_LOG_BYTES);
        return cut;
    }

    /** Calls the engine and returns its answer, or null while the engine is not accepting requests. */
    private @Nullable StatusCode ask(EngineCall call) {
        StatusCode[] answer = new StatusCode[1];
        if (hasEngine()) {
            node.input(running -> answer[0] = call.ask(running, node.clockNanos()));
        }
        return answer[0];
    }

    @FunctionalInterface
    private interface EngineCall {
        StatusCode ask(org.quorate.engine.Node running, long nowNanos);
    }

    private static boolean isToBeTriedAgain(@Nullable StatusCode status) {
        return status == null || status == StatusCode.TRY_AGAIN;
    }

    private void tryToJoin(Membership membership) {
        if (current.get(membership.group) != membership) {
            return;
        }
        if (!hasEngine()) {
            forget(membership);
            return;
        }
        clients.put(membership.client, membership);
        StatusCode status =
                ask((running, now) -> running.cpgJoin(now, membership.client, pid, membership.group.cpgName()));
        if (isToBeTriedAgain(status)) {
            later(RETRY_NANOS, () -> tryToJoin(membership));
        } else if (status == StatusCode.OK) {
            membership.isJoined = true;
            membership.isSending = true;
            sendNext(membership);
        } else {
            disconnect(membership.client, engine);
            forget(membership);
        }
    }

    private void sendNext(Membership membership) {
        while (!membership.outgoing.isEmpty() && !membership.isLeaving && hasEngine()) {
            byte[] message = membership.outgoing.element();
            StatusCode status =
                    ask((running, now) -> running.cpgSend(now, membership.client, message, 0, message.length));
            if (isToBeTriedAgain(status)) {
                later(RETRY_NANOS, () -> sendNext(membership));
                return;
            }
            membership.outgoing.remove();
            if (status != StatusCode.OK) {
                disconnect(membership.client, engine);
                forget(membership);
                return;
            }
        }
        membership.isSending = false;
    }

    private void tryToLeave(Membership membership) {
        membership.isLeaving = true;
        if (!hasEngine()) {
            forget(membership);
            return;
        }
        StatusCode status = ask((running, now) -> running.cpgLeave(now, membership.client));
        if (isToBeTriedAgain(status)) {
            later(RETRY_NANOS, () -> tryToLeave(membership));
        } else if (status == StatusCode.OK) {
            later(LEAVE_NANOS, () -> over(membership));
        } else {
            over(membership);
        }
    }

    /** Ends a membership, because the leave was confirmed or has timed out. */
    private void over(Membership membership) {
        if (clients.remove(membership.client) != null) {
            disconnect(membership.client, engine);
        }
        forget(membership);
    }

    private void forget(Membership membership) {
        if (current.remove(membership.group, membership)) {
            if (membership.group == PmxcfsGroup.DCDB) {
                leftNanos = machine.all().nowNanos();
            }
            writing.connectionLost(membership.group);
        }
    }

    /** Closes a connection. A paused engine notices that only when it is resumed. */
    private void disconnect(long client, int incarnation) {
        if (!node.isRunning() || node.incarnation() != incarnation) {
            return;
        }
        if (node.isPaused()) {
            machine.all().schedule(RETRY_NANOS, () -> disconnect(client, incarnation));
        } else {
            node.input(running -> running.cpgDisconnect(node.clockNanos(), client));
        }
    }

    void delivered(long client, CpgProcessId sender, byte[] message) {
        Membership membership = clients.get(client);
        if (membership != null) {
            membership.eviction.delivered(message);
            if (membership.group == PmxcfsGroup.DCDB) {
                machine.all().deliveredInTreeGroup(nodeId(), sender, message);
            }
            if (isEngineQuorate && membership.group == PmxcfsGroup.DCDB) {
                quorateDeliveryNanos = machine.all().nowNanos();
                membership.view.wasQuorate = true;
            }
            membership.connectionQueue.addMessage(new DeliveredMessage(sender, message), batch -> {
                if (current.get(membership.group) == membership) {
                    writing.delivered(membership.group, batch);
                }
            });
        }
    }

    void changed(long client, CpgConfiguration change) {
        Membership membership = clients.get(client);
        if (membership == null) {
            return;
        }
        List<CpgProcessId> members = change.members().stream()
                .map(member -> new CpgProcessId(member.nodeId(), member.pid()))
                .toList();
        boolean somebodyJoined = !change.joined().isEmpty();
        boolean isOut = change.left().stream().anyMatch(this::isSelf);
        boolean isEvicted = isOut && membership.isMember && !membership.isLeaving;
        if (isEvicted) {
            machine.all().evicted(membership.eviction);
        }
        if (!change.left().isEmpty() && membership.group == PmxcfsGroup.DCDB) {
            machine.all().memberLeft();
        }
        View view = new View(members);
        membership.view = view;
        membership.connectionQueue.addStalling(() -> {
            if (current.get(membership.group) == membership) {
                if (membership.group == PmxcfsGroup.DCDB) {
                    views.addFirst(view);
                }
                // Any number of views may arrive while the process waits for a quorum decision in an earlier one.
                while (views.size() > KEPT_VIEWS && !views.getLast().members.equals(Set.copyOf(members()))) {
                    views.removeLast();
                }
                writing.membersChanged(membership.group, members, somebodyJoined);
            }
            if (isEvicted || (isOut && membership.isLeaving)) {
                over(membership);
            }
        });
        if (!membership.isMember && members.contains(id())) {
            membership.isMember = true;
            notifyRing(membership);
        }
    }

    private boolean isSelf(CpgMember member) {
        return member.nodeId() == node.nodeId() && member.pid() == pid;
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
        later(latency(), () -> {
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
        later(latency(), () -> {
            if (status.setOwn(key, value, machine.elapsedSeconds())) {
                writing.tellOthers(KvStoreUpdate.SUBTYPE, new KvStoreUpdate(key, value).encode());
            }
        });
    }

    void append(TreePath path, byte[] data, Caller caller) {
        call(answer -> writing.append(path, data, answer), caller);
    }

    /** Calls fsync. The caller gets no answer if the process ends first. */
    void sync(Consumer<Result> caller) {
        later(0, () -> writing.sync(caller));
    }

    boolean acceptStaleFiles() {
        return writing.acceptStaleFiles();
    }

    private void call(Consumer<Consumer<Result>> request, Caller caller) {
        later(latency(), () -> {
            // The group always answers later, so a request that is answered at once was not sent.
            boolean[] isSent = new boolean[1];
            request.accept(result -> caller.answer(result, isSent[0]));
            isSent[0] = true;
        });
    }

    /** Returns the ring in which the engine's services have last synchronized, or null if there is no engine. */
    @Nullable
    RingId synchronizedRing() {
        return hasEngine() ? node.node().services().quorum().viewRingId() : null;
    }
}
