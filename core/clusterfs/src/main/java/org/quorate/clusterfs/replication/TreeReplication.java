package org.quorate.clusterfs.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.EntryBody;
import org.quorate.clusterfs.message.Message;
import org.quorate.clusterfs.message.OperationBody;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreePath;

/** The tree as what a group keeps equal: what {@code pve_dcdb_v1} is for (spec 60 §4.6). */
public final class TreeReplication implements Application {
    /** Hears that {@code corosync.conf} in the tree may be another one (spec 60 §8.3). */
    @FunctionalInterface
    public interface CorosyncConfListener {
        /**
         * Called after the change is stored.
         *
         * @param reload whether this node has made the change, and so has corosync reload its configuration
         */
        void corosyncConfChanged(boolean reload);
    }

    /** Hears of each change in the group's order, before the tree takes it. */
    @FunctionalInterface
    public interface DeliveryListener {
        void delivering(ProcessId sender, Operation operation);
    }

    private static final TreePath COROSYNC_CONF = TreePath.of("corosync.conf");

    private final Tree tree;
    private final Quorum quorum;
    private final CorosyncConfListener listener;
    private final LogSink log;
    private DeliveryListener deliveries = (sender, operation) -> {};

    private final List<Entry> updates = new ArrayList<>();
    private long updateMemory;
    private @Nullable TreeIndex ownIndex;
    private @Nullable TreeIndex leaderIndex;

    /** A member that misses an update twice in a row stops, because all others have to wait for each of its joins. */
    private boolean hasMissedUpdate;

    private @Nullable ProcessId leader;
    private boolean isAlone;
    private @Nullable Runnable onKinship;
    private boolean isStrange;

    /** Replicates a tree. */
    public TreeReplication(Tree tree, Quorum quorum, CorosyncConfListener listener, LogSink log) {
        this.tree = tree;
        this.quorum = quorum;
        this.listener = listener;
        this.log = log;
    }

    Tree tree() {
        return tree;
    }

    Quorum quorum() {
        return quorum;
    }

    /** Has somebody hear of the changes that are delivered from now on. */
    public void tellDeliveries(DeliveryListener hearer) {
        deliveries = hearer;
    }

    /**
     * It is doubtful whether this tree belongs to the cluster of the group: the next exchange of states with others shows it. A tree that has
     * nothing in common with theirs neither takes their place nor is replaced.
     *
     * @param kin told when it does belong there
     */
    public void doubt(Runnable kin) {
        onKinship = kin;
    }

    /**
     * Whether the tree may take part in an exchange with these: it has something in common with the one that it would take over or, if
     * it leads itself, with any. What a third does that has nothing in common with either is for that one to decide.
     */
    private boolean isKin(List<IndexExchange.Member> members, ProcessId leading, ProcessId self) {
        Runnable kin = onKinship;
        TreeIndex own = ownIndex;
        if (kin == null || own == null || members.size() == 1) {
            return true;
        }
        isStrange = members.stream()
                .filter(member -> !member.process().equals(self))
                .filter(member -> leading.equals(self) || member.process().equals(leading))
                .allMatch(member -> member.index().isForeignTo(own));
        if (isStrange) {
            log(
                    Level.CRIT,
                    "the others' tree has nothing in common with that of this node, which is of another cluster: neither is given"
                            + " to the other (the way out: to have their tree here, stop pmxcfs, move config.db away and start it)");
            return false;
        }
        onKinship = null;
        kin.run();
        return true;
    }

    @Override
    public boolean isOver() {
        return isStrange;
    }

    private void log(Level level, String text) {
        log.log(Domain.DCDB, level, text);
    }

    @Override
    public byte[] state() {
        return tree.index().encode();
    }

    @Override
    public Optional<Set<ProcessId>> processStates(List<MemberState> states, Group group) {
        List<IndexExchange.Member> members = new ArrayList<>();
        for (MemberState state : states) {
            String fault = TreeIndex.fault(state.body());
            if (fault != null) {
                log.log(fault.startsWith("memdb") ? Domain.MAIN : Domain.DCDB, Level.CRIT, fault);
                return Optional.empty();
            }
            IndexExchange.Member member = new IndexExchange.Member(state.member(), TreeIndex.decode(state.body()));
            members.add(member);
            if (state.member().equals(group.self())) {
                ownIndex = member.index();
            }
        }
        IndexExchange exchange = new IndexExchange(members);
        if (!isKin(members, exchange.leader(), group.self())) {
            return Optional.empty();
        }
        leaderIndex = exchange.leaderIndex();
        leader = exchange.leader();
        log(Level.NOTICE, "leader is " + exchange.leader());
        log(
                Level.NOTICE,
                "synced members: "
                        + exchange.synced().stream().map(ProcessId::toString).collect(Collectors.joining(", ")));
        if (exchange.leader().equals(group.self()) && !sendUpdates(exchange, group)) {
            return Optional.empty();
        }
        return Optional.of(exchange.synced());
    }

    private boolean sendUpdates(IndexExchange exchange, Group group) {
        log(Level.NOTICE, "start sending inode updates");
        int sent = 0;
        for (long inode : exchange.lacking()) {
            Entry entry = tree.byInode(inode);
            if (entry == null) {
                log(Level.CRIT, "can get inode data for inode %016X".formatted(inode));
            } else if (group.sendUpdate(EntryBody.encode(entry))) {
                sent++;
            } else {
                log(Level.CRIT, "sending update inode failed %016X".formatted(inode));
            }
        }
        log(Level.NOTICE, "sent all (%d) updates".formatted(sent));
        if (group.sendUpdateComplete()) {
            return true;
        }
        log(Level.CRIT, "failed to send UPDATE_COMPLETE message");
        return false;
    }

    @Override
    public boolean processUpdate(byte[] body) {
        return switch (EntryBody.decode(body)) {
            case Decoded.Malformed<Entry>(String reason) -> {
                log(Level.CRIT, reason);
                yield false;
            }
            case Decoded.Value<Entry>(Entry entry) -> {
                updateMemory += entry.memory();
                if (tree.hasMemoryFor(updateMemory)) {
                    updates.add(entry);
                } else {
                    // The group is left when the exchange is over: who joins again would be sent all of it again.
                    updates.clear();
                }
                yield true;
            }
        };
    }

    /** Returns whether the tree, as it was shown in the present exchange, has more than a new node's. */
    boolean hasOwnEntries() {
        return ownIndex != null && ownIndex.hasOwnEntries();
    }

    /**
     * Returns the last version that this tree can have in common with the leader's, if the leader's updates show that the two have diverged.
     * A tree that is merely behind has every entry that the leader last changed at or before this tree's version.
     */
    OptionalLong divergence() {
        if (!hasOwnEntries()) {
            return OptionalLong.empty();
        }
        long version = tree.root().version();
        return updates.stream()
                .filter(entry -> Long.compareUnsigned(entry.version(), version) <= 0)
                .filter(entry -> !entry.equals(tree.byInode(entry.inode())))
                .mapToLong(entry -> entry.version() - 1)
                .min();
    }

    @Override
    public Delivery.Next commitUpdates(Group group) {
        log(Level.NOTICE, "update complete - trying to commit (got %d inode updates)".formatted(updates.size()));
        if (ownIndex == null || leaderIndex == null) {
            return Delivery.Next.REJOIN;
        }
        Set<Long> received = updates.stream().map(Entry::inode).collect(Collectors.toSet());
        hasMissedUpdate = !hasMissedUpdate && !received.containsAll(leaderIndex.differingFrom(ownIndex));
        if (hasMissedUpdate) {
            // A member can miss a message when the ring changes (spec 20 §7.6). Nothing is wrong with its tree then.
            log(Level.CRIT, "an update from the leader is missing - trigger resync");
            return Delivery.Next.REJOIN;
        }
        if (!tree.commitUpdates(ownIndex, leaderIndex, updates, group.now().elapsed())) {
            return tree.hasFailedForGood() ? Delivery.Next.STOP : Delivery.Next.REJOIN;
        }
        listener.corosyncConfChanged(false);
        return Delivery.Next.CONTINUE;
    }

    @Override
    public void dropExchange() {
        updates.clear();
        updateMemory = 0;
        ownIndex = null;
        leaderIndex = null;
    }

    @Override
    public Delivery deliver(ProcessId sender, Message.Normal message, Group group) {
        Delivery refusal = refuse(message, group.members());
        return refusal != null
                ? refusal
                : apply(
                        sender,
                        OperationBody.decode(message.subtype(), message.body()).orThrow(),
                        message.time(),
                        group);
    }

    /** Returns what becomes of a delivered message that must not be applied; null if it may be. */
    @Nullable
    Delivery refuse(Message.Normal message, List<ProcessId> members) {
        if (!OperationBody.isSubtype(message.subtype())) {
            log(Level.CRIT, "received unknown message type (msg_type == %d)".formatted(message.subtype()));
            return Delivery.rejoin(Errno.EIO);
        }
        if (!quorum.isQuorate()) {
            log(Level.CRIT, "received write while not quorate - trigger resync");
            return Delivery.rejoin(Errno.EPERM);
        }
        if (!quorum.holdsWith(members)) {
            log(Level.NOTICE, "received write while most members are away - trigger resync");
            return Delivery.rejoin(Errno.EBUSY);
        }
        return switch (OperationBody.decode(message.subtype(), message.body())) {
            case Decoded.Malformed<Operation>(String reason) -> {
                log(Level.CRIT, reason);
                yield Delivery.rejoin(Errno.EIO);
            }
            case Decoded.Value<Operation> valid -> null;
        };
    }

    /** Applies a change that has passed {@link #refuse}. */
    Delivery apply(ProcessId sender, Operation operation, int mtime, Group group) {
        long seconds = group.now().elapsed();
        if (operation instanceof Operation.UnlockRequest request
                && group.lowestNodeId() == group.self().nodeId()
                && tree.mayUnlock(request, seconds)) {
            Operation unlock = new Operation.Unlock(request.path(), request.checksum());
            group.send(OperationBody.subtype(unlock), OperationBody.encode(unlock));
        }
        deliveries.delivering(sender, operation);
        Result result = tree.apply(operation, new Stamp(sender.nodeId(), mtime, seconds));
        if (tree.hasFailed()) {
            // What the others have applied and this node could not store it takes over when it can, by joining anew.
            return new Delivery(result, tree.hasFailedForGood() ? Delivery.Next.STOP : Delivery.Next.REJOIN);
        }
        if (result.isOk()) {
            sayWhenAlone(group.members());
        }
        if (result.isOk() && changesCorosyncConf(operation)) {
            listener.corosyncConfChanged(sender.equals(group.self()));
        }
        return Delivery.done(result);
    }

    /** At the first change that no other node has. */
    private void sayWhenAlone(List<ProcessId> members) {
        List<Integer> absent = members.size() > 1 ? List.of() : quorum.absent(members);
        if (!absent.isEmpty() && !isAlone) {
            log(
                    Level.WARNING,
                    "only this node has the newest state of the tree: no file system is in the group from "
                            + Awaited.nodes(absent)
                            + "; should they go on writing without this node, what is written now is lost");
        }
        isAlone = !absent.isEmpty();
    }

    private static boolean changesCorosyncConf(Operation operation) {
        return switch (operation) {
            case Operation.Write write -> write.path().equals(COROSYNC_CONF);
            case Operation.Create create -> create.path().equals(COROSYNC_CONF);
            case Operation.Rename rename -> rename.to().equals(COROSYNC_CONF);
            default -> false;
        };
    }

    @Override
    public @Nullable Errno refusal() {
        if (tree.hasFailed()) {
            return Errno.EIO;
        }
        return quorum.isQuorate() ? null : Errno.EACCES;
    }

    @Override
    public boolean isAcknowledged(List<ProcessId> members) {
        return quorum.holdsWith(members);
    }

    @Override
    public List<Integer> missing(List<ProcessId> members) {
        return quorum.missing(members);
    }

    @Override
    public Optional<ProcessId> leader() {
        return Optional.ofNullable(leader);
    }

    /** A tree whose changes cannot be stored stays out of the group until they can. */
    @Override
    public boolean mayJoin() {
        return tree.hasFailedForGood() || tree.tryStoreAgain();
    }

    @Override
    public Checksum checksum() {
        return tree.checksum();
    }

    @Override
    public void synced(Group group) {
        // Nothing but the status of nodes is announced on becoming equal.
    }

    @Override
    public void membersChanged(List<ProcessId> members, Group group) {
        // The tree does not depend on who holds it.
    }
}
