package org.quorate.clusterfs.node;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.Authority;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.Group;
import org.quorate.clusterfs.message.OperationBody;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.replication.Application;
import org.quorate.clusterfs.replication.Delivered;
import org.quorate.clusterfs.replication.GroupConnection;
import org.quorate.clusterfs.replication.Mode;
import org.quorate.clusterfs.replication.Now;
import org.quorate.clusterfs.replication.Quorum;
import org.quorate.clusterfs.replication.Replication;
import org.quorate.clusterfs.replication.Settings;
import org.quorate.clusterfs.replication.TreeReplication;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.status.StatusReplication;
import org.quorate.clusterfs.tree.Admission;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeArchive;
import org.quorate.clusterfs.tree.TreePath;

/** Replicates changes through the group while the node is quorate. The object is confined to one thread. */
public final class ClusterWriting implements Writing {
    private final Tree tree;
    private final @Nullable CommitLog commits;
    private final TreeArchive archive;
    private final QuorumGate gate = new QuorumGate(this::quorumDecided);
    private final NodeStatus status;
    private final Admission admission;
    private final TreeReplication replicatedTree;
    private final Appends appends;
    private final Map<Group, Application> applications = new EnumMap<>(Group.class);
    private final Map<Group, GroupConnection> connections = new EnumMap<>(Group.class);
    private final Map<Group, Replication> replications = new EnumMap<>(Group.class);
    private final Settings settings;
    private final Supplier<Now> clock;
    private final LogSink log;

    private @Nullable ProcessId self;
    private boolean quorate;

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
    public ClusterWriting(
            Tree tree,
            @Nullable CommitLog commits,
            TreeArchive archive,
            NodeStatus status,
            String address,
            TreeReplication.CorosyncConfListener confListener,
            Settings settings,
            Supplier<Now> clock,
            LogSink log) {
        this.tree = tree;
        this.commits = commits;
        this.archive = archive;
        this.status = status;
        this.admission = new Admission(tree);
        this.settings = settings;
        this.clock = clock;
        this.log = log;
        this.replicatedTree = new TreeReplication(tree, new Votes(), confListener, log);
        this.appends = new Appends(tree, this::change, this::appendUnlessMixed, settings.answerWithin());
        replicatedTree.tellDeliveries(appends::delivering);
        applications.put(Group.DCDB, replicatedTree);
        applications.put(Group.KVSTORE, new StatusReplication(status, address, log));
    }

    /** The quorum of the ring in which the group's current events happened. */
    private final class Votes implements Quorum {
        @Override
        public boolean isQuorate() {
            return gate.current().quorate();
        }

        @Override
        public Authority authority(List<ProcessId> members) {
            return isQuorate() ? rule().authority(members) : Authority.NONE;
        }

        @Override
        public boolean isInEveryQuorum(List<ProcessId> members) {
            return rule().isInEveryQuorum(members);
        }

        private VoteRule rule() {
            return gate.current().rule();
        }

        @Override
        public boolean holdsWith(List<ProcessId> members) {
            return rule().holdsWith(members);
        }

        @Override
        public List<Integer> missing(List<ProcessId> members) {
            return rule().missing(members);
        }

        @Override
        public List<Integer> absent(List<ProcessId> members) {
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
        switch (admission.decide(operation, quorate)) {
            case Admission.Send(List<Operation> _, Operation.Write write)
            when write.isAtomicAppend() -> caller.accept(Result.refused(Errno.EFBIG));
            case Admission.Answer(Result result) -> caller.accept(result);
            case Admission.Send(List<Operation> ahead, Operation awaited) -> {
                ahead.forEach(each -> send(each, result -> {}));
                send(awaited, caller);
            }
        }
    }

    @Override
    public void append(TreePath path, byte[] data, Consumer<Result> caller) {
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
        Replication files = replications.get(Group.DCDB);
        return files == null || files.mayBeSafe();
    }

    private void appendAtomically(TreePath path, byte[] data, Consumer<Result> caller) {
        if (admission.decide(Operation.Write.atEnd(path, tree.find(path), data), quorate)
                instanceof Admission.Answer(Result refusal)) {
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
        Replication replication = replications.get(Group.DCDB);
        if (replication == null) {
            caller.accept(Result.refused(Errno.EBUSY));
        } else {
            replication.send(OperationBody.subtype(operation), OperationBody.encode(operation), clock.get(), caller);
        }
    }

    /**
     * {@inheritDoc} This needs no quorum and no caller waits for it: a node that joins later receives all keys and the
     * log (spec 60 §5.1).
     */
    @Override
    public void tellOthers(int subtype, byte[] body) {
        Replication replication = replications.get(Group.KVSTORE);
        if (replication != null && replication.isMember()) {
            replication.send(subtype, body, clock.get(), result -> {});
        }
    }

    @Override
    public void tick() {
        replications.values().forEach(replication -> replication.tick(clock.get()));
        appends.setTime(clock.get().elapsed());
        appends.tick();
    }

    /** Returns this node's mode in a group, or null before the first connection to corosync. */
    public @Nullable Mode mode(Group group) {
        Replication replication = replications.get(group);
        return replication == null ? null : replication.mode();
    }

    /** Returns the members of a group in ascending order, or an empty list before the first configuration. */
    public List<ProcessId> members(Group group) {
        Replication replication = replications.get(group);
        return replication == null ? List.of() : replication.members();
    }

    /** Sets the connection to a group. It must be called once, before any other method. */
    public void connectedBy(Group group, GroupConnection connection) {
        connections.put(group, connection);
    }

    /** See {@link TreeReplication#doubt}. It must be called before {@link #identified}. */
    public void doubtTree(Runnable kin) {
        replicatedTree.doubt(kin);
    }

    /** Reports that corosync is reachable, and which ID this process has in its groups. */
    public void identified(ProcessId process) {
        if (process.equals(self)) {
            replications.values().forEach(replication -> replication.connectionRestored(clock.get()));
            return;
        }
        self = process;
        connections.forEach((group, connection) -> {
            Application application = applications.get(group);
            if (application != null) {
                Replication replication = group == Group.DCDB && commits != null
                        ? Replication.withCommitLog(
                                process, replicatedTree, commits, archive, connection, log, settings)
                        : new Replication(group, process, application, connection, log, settings);
                Replication before = replications.put(group, replication);
                if (before != null) {
                    before.end();
                }
                replication.start(clock.get());
            }
        });
    }

    /**
     * Reports corosync's verdict on whether a ring is quorate.
     *
     * @param ring {@link RingId#NONE} if corosync has no quorum provider, or no ring yet
     */
    public void quorumChanged(RingId ring, boolean now, VoteRule rule) {
        boolean wasQuorate = quorate;
        // The events that the gate releases may make callers send more.
        show(now);
        gate.verdict(new QuorumGate.Verdict(ring, now, rule));
        answerIfLost(wasQuorate);
    }

    private void quorumDecided() {
        Replication files = replications.get(Group.DCDB);
        if (files != null) {
            files.quorumDecided(clock.get());
        }
    }

    private void show(boolean now) {
        if (now != quorate) {
            quorate = now;
            log.log(Domain.STATUS, Level.NOTICE, now ? "node has quorum" : "node lost quorum");
        }
    }

    private void answerIfLost(boolean wasQuorate) {
        Replication files = replications.get(Group.DCDB);
        if (wasQuorate && !quorate && files != null) {
            files.quorumLost(clock.get());
            appends.quorumLost();
        }
    }

    /** Reports that the quorum state is no longer known. */
    public void quorumUnknown() {
        boolean wasQuorate = quorate;
        show(false);
        gate.engineLost();
        answerIfLost(wasQuorate);
    }

    public void clusterChanged(ClusterInformation information) {
        status.clusterChanged(information);
    }

    /**
     * Reports the ring in which a group's subsequent events happen. It is called after the membership changes that the
     * ring caused, and after a join.
     */
    public void ringChanged(Group group, RingId ring) {
        if (group == Group.DCDB) {
            gate.ringChanged(ring);
        }
    }

    /** Dispatches an event of a group. The status group needs no quorum, so its events never wait. */
    private void event(Group group, Runnable event) {
        if (group == Group.DCDB) {
            gate.event(event);
        } else {
            event.run();
        }
    }

    public void membersChanged(Group group, List<ProcessId> members, boolean somebodyJoined) {
        event(group, () -> changeMembers(group, members, somebodyJoined));
    }

    private void changeMembers(Group group, List<ProcessId> members, boolean somebodyJoined) {
        Replication replication = replications.get(group);
        if (replication != null) {
            replication.configurationChanged(members, somebodyJoined, clock.get());
            if (group == Group.DCDB && self != null) {
                if (members.contains(self)) {
                    appends.membersChanged(self, members, somebodyJoined);
                } else {
                    appends.left();
                }
            }
        }
    }

    /** Handles messages that have arrived together, in order. One acknowledgement covers all changes among them. */
    public void delivered(Group group, List<Delivered> batch) {
        Replication replication = replications.get(group);
        if (replication != null) {
            event(group, () -> replication.deliver(batch, clock.get()));
        }
    }

    public void connectionLost(Group group) {
        Replication replication = replications.get(group);
        if (replication != null) {
            replication.connectionLost(clock.get());
        }
        if (group == Group.DCDB) {
            gate.groupLost();
            appends.left();
        }
    }
}
