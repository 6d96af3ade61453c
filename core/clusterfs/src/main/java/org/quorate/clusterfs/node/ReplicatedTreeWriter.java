package org.quorate.clusterfs.node;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.replication.CommittingMember;
import org.quorate.clusterfs.replication.CpgGroupConnection;
import org.quorate.clusterfs.replication.DeliveredMessage;
import org.quorate.clusterfs.replication.GroupReplicator;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.ReplicatedState;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.clusterfs.replication.TreeReplication;
import org.quorate.clusterfs.replication.VoteLayout;
import org.quorate.clusterfs.replication.WitnessLink;
import org.quorate.clusterfs.replication.WriteQuorum;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.status.StatusReplication;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.ConflictArchive;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.WriteAdmission;

/** Replicates changes through the group while the node is quorate. The object is confined to one thread. */
public final class ReplicatedTreeWriter implements Writing {
    private final Tree tree;
    private final @Nullable CommitLog commits;
    private final ConflictArchive archive;
    private final BackgroundSync disk;
    private final QuorumEventGate gate = new QuorumEventGate(this::quorumDecided);
    private final NodeStatus status;
    private final WriteAdmission admission;
    private final TreeReplication replicatedTree;
    private final AppendCoordinator appends;
    private final Map<PmxcfsGroup, ReplicatedState> applications = new EnumMap<>(PmxcfsGroup.class);
    private final Map<PmxcfsGroup, CpgGroupConnection> connections = new EnumMap<>(PmxcfsGroup.class);
    private final Map<PmxcfsGroup, GroupReplicator> replications = new EnumMap<>(PmxcfsGroup.class);
    private final ReplicationSettings settings;
    private final Supplier<ClockReading> clock;
    private final LogSink log;

    private @Nullable CpgProcessId self;
    private @Nullable CommittingMember committing;
    private @Nullable WitnessLink witness;
    private @Nullable ClusterIdGenerator idGenerator;
    private boolean quorate;
    private RingTimeouts ringTimeouts = RingTimeouts.UNKNOWN;
    private QdeviceTimeouts deviceTimeouts = QdeviceTimeouts.DEFAULT;
    private long seenVersion;
    private long lastChange;

    /**
     * Creates the writer of a node that has no cluster information yet.
     *
     * @param commits the commit log of the tree; null to apply changes on delivery as pmxcfs does, which the simulation
     *     needs for mixed groups
     * @param archive saves the tree if it loses a merge
     * @param address this node's address, as other nodes display it
     * @param confListener is notified of changes to the tree's {@code corosync.conf}
     * @param clock is read at each input
     */
    public ReplicatedTreeWriter(
            Tree tree,
            @Nullable CommitLog commits,
            ConflictArchive archive,
            BackgroundSync disk,
            NodeStatus status,
            String address,
            TreeReplication.CorosyncConfListener confListener,
            ReplicationSettings settings,
            Supplier<ClockReading> clock,
            LogSink log) {
        this.tree = tree;
        this.commits = commits;
        this.archive = archive;
        this.disk = disk;
        this.status = status;
        this.admission = new WriteAdmission(tree);
        this.settings = settings;
        this.clock = clock;
        this.log = log;
        this.replicatedTree = new TreeReplication(tree, new Votes(), confListener, log);
        this.appends = new AppendCoordinator(tree, this::submit, this::appendUnlessMixed);
        replicatedTree.setDeliveryListener(appends::delivering);
        applications.put(PmxcfsGroup.DCDB, replicatedTree);
        applications.put(PmxcfsGroup.KVSTORE, new StatusReplication(status, address, log));
    }

    /** The quorum of the ring in which the group's current events happened. */
    private final class Votes implements WriteQuorum {
        @Override
        public boolean isQuorate() {
            return gate.current().quorate();
        }

        @Override
        public WriteAuthority authority(List<CpgProcessId> members) {
            return isQuorate() ? rule().authority(members) : WriteAuthority.NONE;
        }

        @Override
        public boolean isInEveryQuorum(List<CpgProcessId> members) {
            return rule().isInEveryQuorum(members);
        }

        @Override
        public boolean isRingWithoutQuorum() {
            return gate.isRingWithoutQuorum();
        }

        @Override
        public Set<Integer> nodesOfRingWithoutQuorum() {
            return gate.nodesOfRingWithoutQuorum();
        }

        @Override
        public long ringSequence() {
            return gate.current().ring().seq();
        }

        @Override
        public QdeviceTimeouts deviceTimeouts() {
            return deviceTimeouts;
        }

        @Override
        public Optional<WitnessLink> witness() {
            return Optional.ofNullable(witness);
        }

        @Override
        public VoteLayout layout() {
            return gate.ruleOfRing().layout();
        }

        private WriteQuorumRule rule() {
            return gate.current().rule();
        }

        @Override
        public boolean holdsWith(List<CpgProcessId> members) {
            return rule().holdsWith(members);
        }

        @Override
        public List<Integer> missing(List<CpgProcessId> members) {
            return rule().missing(members);
        }

        @Override
        public List<Integer> absent(List<CpgProcessId> members) {
            return rule().absent(members);
        }
    }

    @Override
    public boolean isQuorate() {
        return quorate;
    }

    @Override
    public boolean onlySends() {
        return true;
    }

    @Override
    public void change(Operation operation, Consumer<Result> caller) {
        submit(operation, loggingDoubt(operation, caller));
    }

    /** Returns a caller that first logs an unknown outcome. A failed store also gives EIO, and has its own log line. */
    private Consumer<Result> loggingDoubt(Operation operation, Consumer<Result> caller) {
        return result -> {
            if (result.errno() == Errno.EIO && !tree.hasFailed()) {
                log.log(
                        Domain.DCDB,
                        Level.WARNING,
                        "could not confirm the %s of '%s', other nodes might have applied it"
                                .formatted(operation.noun(), operation.path()));
            }
            caller.accept(result);
        };
    }

    private void submit(Operation operation, Consumer<Result> caller) {
        switch (admission.decide(operation, quorate, clock.get().elapsed())) {
            case WriteAdmission.Send(List<Operation> _, Operation.Write write)
            when write.isAtomicAppend() -> caller.accept(Result.refused(Errno.EFBIG));
            case WriteAdmission.Answer(Result result) -> caller.accept(result);
            case WriteAdmission.Send(List<Operation> ahead, Operation awaited) -> {
                ahead.forEach(each -> send(each, result -> {}));
                send(awaited, caller);
            }
        }
    }

    @Override
    public void append(TreePath path, byte[] data, Consumer<Result> appender) {
        Consumer<Result> caller = loggingDoubt(Operation.Write.atomicAppend(path, data), appender);
        // The holder of a turn from a mixed group may still correct the file, and that would cut off an atomic append.
        if (appends.hasTurns(path) || !appendUnlessMixed(path, data, caller)) {
            appendInTurn(path, data, caller);
        }
    }

    /** Returns whether the append was accepted, in which case the caller will be answered. */
    private boolean appendUnlessMixed(TreePath path, byte[] data, Consumer<Result> caller) {
        if (!mayBeSafe()) {
            return false;
        }
        appendAtomically(path, data, result -> {
            // The group has turned out to be mixed, and every member has refused the message.
            if (result.errno() == Errno.EFBIG && !mayBeSafe()) {
                appendInTurn(path, data, caller);
            } else {
                caller.accept(result);
            }
        });
        return true;
    }

    private boolean mayBeSafe() {
        GroupReplicator files = replications.get(PmxcfsGroup.DCDB);
        return files == null || files.mayBeSafe();
    }

    private void appendAtomically(TreePath path, byte[] data, Consumer<Result> caller) {
        if (admission.decide(
                        Operation.Write.atEnd(path, tree.find(path), data),
                        quorate,
                        clock.get().elapsed())
                instanceof WriteAdmission.Answer(Result refusal)) {
            caller.accept(refusal);
        } else {
            send(Operation.Write.atomicAppend(path, data), caller);
        }
    }

    private void appendInTurn(TreePath path, byte[] data, Consumer<Result> caller) {
        appends.setTime(clock.get().elapsed());
        appends.append(path, data, caller);
    }

    private void send(Operation operation, Consumer<Result> caller) {
        GroupReplicator groupReplicator = replications.get(PmxcfsGroup.DCDB);
        if (groupReplicator == null) {
            caller.accept(Result.refused(Errno.EBUSY));
        } else {
            groupReplicator.send(
                    TreeOperationCodec.subtype(operation), TreeOperationCodec.encode(operation), clock.get(), caller);
        }
    }

    @Override
    public void sync(Consumer<Result> caller) {
        if (tree.hasFailed()) {
            caller.accept(Result.refused(Errno.EIO));
        } else if (committing == null) {
            caller.accept(Result.refused(Errno.EBUSY));
        } else {
            committing.sync(quorate, clock.get(), caller);
        }
    }

    @Override
    public boolean acceptStaleFiles() {
        return committing != null && committing.acceptStaleFiles();
    }

    @Override
    public boolean markQuorumForced() {
        return committing != null && committing.markQuorumForced();
    }

    /** Ends this process's part in the commit protocol at a clean shutdown, before the groups are left. It waits for the disk. */
    public void stop() {
        CommittingMember stopping = committing;
        committing = null;
        connections.remove(PmxcfsGroup.DCDB);
        replications.remove(PmxcfsGroup.DCDB);
        if (stopping != null) {
            stopping.stop();
        }
        gate.groupLost();
    }

    /**
     * {@inheritDoc} This needs no quorum and no caller waits for it: a node that joins later receives all keys and the
     * log (spec 60 §5.1).
     */
    @Override
    public void tellOthers(int subtype, byte[] body) {
        GroupReplicator groupReplicator = replications.get(PmxcfsGroup.KVSTORE);
        if (groupReplicator != null && groupReplicator.isMember()) {
            groupReplicator.send(subtype, body, clock.get(), result -> {});
        }
    }

    @Override
    public void tick() {
        // Proxmox's pmxcfs lets a call wait until the ring has evicted a lost node, so no call may fail before that.
        long answerWithin = Math.max(settings.answerWithin(), ringTimeouts.recoverySeconds(deviceTimeouts));
        for (GroupReplicator groupReplicator : replications.values()) {
            groupReplicator.setAnswerWithin(answerWithin);
            groupReplicator.tick(clock.get());
        }
        if (committing != null) {
            committing.tick(answerWithin);
        }
        appends.setTime(clock.get().elapsed());
        appends.tick(answerWithin);
        noteChange();
        checkClusterId();
    }

    /** Makes this node generate the cluster's ID whenever that is its task. */
    public void generateClusterIdBy(LongSupplier random) {
        idGenerator = new ClusterIdGenerator(tree, random, operation -> submit(operation, _ -> {}), log);
    }

    private void checkClusterId() {
        if (idGenerator != null && committing != null && mode(PmxcfsGroup.DCDB) == SyncMode.SYNCED) {
            List<CpgProcessId> members = members(PmxcfsGroup.DCDB);
            if (members.getFirst().equals(self)) {
                idGenerator.check(
                        gate.current(),
                        members,
                        committing.isSettled(),
                        clock.get().elapsed());
            }
        }
    }

    private void noteChange() {
        if (tree.root().version() != seenVersion) {
            seenVersion = tree.root().version();
            lastChange = clock.get().elapsed();
        }
    }

    @Override
    public Optional<ReplicationProgress> progress() {
        noteChange();
        return Optional.ofNullable(replications.get(PmxcfsGroup.DCDB))
                .map(files -> files.progress(clock.get(), lastChange));
    }

    /** Returns this node's mode in a group, or null before the first connection to corosync. */
    public @Nullable SyncMode mode(PmxcfsGroup group) {
        GroupReplicator groupReplicator = replications.get(group);
        return groupReplicator == null ? null : groupReplicator.mode();
    }

    /** Returns the members of a group in ascending order, or an empty list before the first configuration. */
    public List<CpgProcessId> members(PmxcfsGroup group) {
        GroupReplicator groupReplicator = replications.get(group);
        return groupReplicator == null ? List.of() : groupReplicator.members();
    }

    /** Sets the connection to a group. It must be called once, before any other method. */
    public void connectedBy(PmxcfsGroup group, CpgGroupConnection connection) {
        connections.put(group, connection);
    }

    /** Sets the way to qnetd's record. It must be called before {@link #identified}. */
    public void witnessedBy(WitnessLink link) {
        witness = (request, caller) -> link.ask(request, answer -> {
            caller.accept(answer);
            gate.event(this::quorumDecided);
        });
    }

    /** See {@link TreeReplication#requireRelatedTree}. It must be called before {@link #identified}. */
    public void requireRelatedTree(Runnable kin) {
        replicatedTree.requireRelatedTree(kin);
    }

    /**
     * Reports that corosync is reachable, and which ID this process has in its groups.
     *
     * @param daemonInstance is equal for two connections exactly if they lead to the same corosync process
     */
    public void identified(CpgProcessId process, long daemonInstance) {
        if (process.equals(self)) {
            if (committing != null) {
                committing.connected(daemonInstance);
            }
            replications.values().forEach(groupReplicator -> groupReplicator.connectionRestored(clock.get()));
            return;
        }
        self = process;
        connections.forEach((group, connection) -> {
            ReplicatedState replicatedState = applications.get(group);
            if (replicatedState != null) {
                GroupReplicator groupReplicator = group == PmxcfsGroup.DCDB && commits != null
                        ? beginCommitting(
                                new CommittingMember(
                                        process, replicatedTree, commits, archive, disk, connection, log, settings),
                                daemonInstance)
                        : new GroupReplicator(group, process, replicatedState, connection, log, settings);
                GroupReplicator before = replications.put(group, groupReplicator);
                if (before != null) {
                    before.end();
                }
                groupReplicator.start(clock.get());
            }
        });
    }

    private GroupReplicator beginCommitting(CommittingMember member, long daemonInstance) {
        committing = member;
        member.connected(daemonInstance);
        return member.replicator();
    }

    /**
     * Reports corosync's verdict on whether a ring is quorate.
     *
     * @param ring {@link RingId#NONE} if corosync has no quorum provider, or no ring yet
     */
    public void quorumChanged(RingId ring, boolean now, WriteQuorumRule rule) {
        boolean wasQuorate = quorate;
        // The events that the gate releases may make callers send more.
        show(now);
        gate.verdict(new QuorumEventGate.Verdict(ring, now, rule));
        answerIfLost(wasQuorate);
    }

    private void quorumDecided() {
        GroupReplicator files = replications.get(PmxcfsGroup.DCDB);
        if (files != null) {
            files.quorumDecided(clock.get());
        }
    }

    private void show(boolean now) {
        if (now != quorate) {
            quorate = now;
            status.quorumChanged();
            log.log(
                    EventData.of(now ? EventCode.WRITABLE : EventCode.READ_ONLY),
                    Domain.STATUS,
                    Level.NOTICE,
                    now ? "node has quorum" : "node lost quorum");
        }
    }

    private void answerIfLost(boolean wasQuorate) {
        GroupReplicator files = replications.get(PmxcfsGroup.DCDB);
        if (wasQuorate && !quorate && files != null) {
            files.quorumLost(clock.get());
            appends.quorumLost();
        }
    }

    /**
     * Reports that the quorum state is no longer known.
     *
     * @param ring the last ring that corosync has announced, also if {@link #quorumChanged} has not reported it yet
     * @param isQuorate whether corosync has announced quorum for that ring
     */
    public void quorumUnknown(RingId ring, List<Integer> nodes, boolean isQuorate) {
        if (committing != null && isQuorate) {
            committing.lostIn(ring, Set.copyOf(nodes));
        }
        boolean wasQuorate = quorate;
        show(false);
        gate.engineLost();
        answerIfLost(wasQuorate);
    }

    /** Returns whether writes wait for a node that may have newer files. */
    public boolean waitsForNewerFiles() {
        return progress().filter(now -> !now.newerFilesOn().isEmpty()).isPresent();
    }

    public void timeoutsChanged(RingTimeouts ring, QdeviceTimeouts device) {
        ringTimeouts = ring;
        deviceTimeouts = device;
    }

    public void clusterChanged(ClusterInformation information) {
        status.clusterChanged(information);
    }

    /**
     * Reports the ring in which a group's subsequent events happen. It is called after the membership changes that the
     * ring caused, and after a join.
     */
    public void ringChanged(PmxcfsGroup group, RingId ring) {
        if (group == PmxcfsGroup.DCDB) {
            gate.ringChanged(ring);
        }
    }

    /** Dispatches an event of a group. The status group needs no quorum, so its events never wait. */
    private void event(PmxcfsGroup group, Runnable event) {
        if (group == PmxcfsGroup.DCDB) {
            gate.event(event);
        } else {
            event.run();
        }
    }

    public void membersChanged(PmxcfsGroup group, List<CpgProcessId> members, boolean somebodyJoined) {
        event(group, () -> changeMembers(group, members, somebodyJoined));
    }

    private void changeMembers(PmxcfsGroup group, List<CpgProcessId> members, boolean somebodyJoined) {
        GroupReplicator groupReplicator = replications.get(group);
        if (groupReplicator != null) {
            groupReplicator.configurationChanged(members, somebodyJoined, clock.get());
            if (group == PmxcfsGroup.DCDB && self != null) {
                if (members.contains(self)) {
                    appends.membersChanged(self, members, somebodyJoined);
                } else {
                    appends.left();
                }
            }
        }
    }

    /** Handles messages that have arrived together, in order. One acknowledgement covers all changes among them. */
    public void delivered(PmxcfsGroup group, List<DeliveredMessage> batch) {
        GroupReplicator groupReplicator = replications.get(group);
        if (groupReplicator != null) {
            event(group, () -> {
                groupReplicator.deliver(batch, clock.get());
                // A new cluster gets its ID as soon as its exchange ends. An invalid ID waits for the next tick.
                if (tree.find(ClusterId.PATH) == null) {
                    checkClusterId();
                }
            });
        }
    }

    public void connectionLost(PmxcfsGroup group) {
        GroupReplicator groupReplicator = replications.get(group);
        if (groupReplicator != null) {
            groupReplicator.connectionLost(clock.get());
        }
        if (group == PmxcfsGroup.DCDB) {
            gate.groupLost();
            appends.left();
        }
    }
}
