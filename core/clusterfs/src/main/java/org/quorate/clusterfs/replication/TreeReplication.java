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

/** Replicates the file tree in the group {@code pve_dcdb_v1} (spec 60 §4.6). */
public final class TreeReplication implements Application {
    /** Is notified when the tree's {@code corosync.conf} may have changed (spec 60 §8.3). */
    @FunctionalInterface
    public interface CorosyncConfListener {
        /**
         * Is called after the change is stored.
         *
         * @param reload whether this node made the change, and must therefore make corosync reload its configuration
         */
        void corosyncConfChanged(boolean reload);
    }

    /** Is notified of each change in the group's order, before it is applied to the tree. */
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

    /**
     * Whether the last exchange missed an update. A member that misses one twice in a row stops, because all others
     * have to wait for each of its joins.
     */
    private boolean hasMissedUpdate;

    private @Nullable ProcessId leader;
    private boolean isAlone;
    private @Nullable Runnable onKinship;
    private boolean isStrange;

    /** Creates the replication of a tree. */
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

    /** Sets the listener for the changes that are delivered from now on. */
    public void tellDeliveries(DeliveryListener hearer) {
        deliveries = hearer;
    }

    /**
     * Marks this tree as possibly belonging to another cluster. The next state exchange with other members decides. A
     * tree that has nothing in common with theirs neither replaces theirs nor is replaced.
     *
     * @param kin is run if the tree does belong to the cluster
     */
    public void doubt(Runnable kin) {
        onKinship = kin;
    }

    /**
     * Returns whether the tree may take part in an exchange with these members. It must have something in common with
     * the leader's tree or, if this node leads, with any other tree. A third member whose tree is unrelated to both
     * decides for itself.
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
                    "this node's database belongs to another cluster and has nothing in common with that of the other nodes, so"
                            + " neither replaces the other (to use the other nodes' files here: stop pmxcfs, move config.db away and"
                            + " start it again)");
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
                    // The group is left only when the exchange is over, because a member that rejoins would be sent all
                    // updates again.
                    updates.clear();
                }
                yield true;
            }
        };
    }

    /**
     * Returns whether the tree, as it was offered in the current exchange, has more entries than that of a new node.
     */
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

    /** Returns the outcome of a delivered message that must not be applied, or null if it may be applied. */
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
            log(Level.NOTICE, "received write while most nodes are not in the process group - trigger resync");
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
            // The node rejoins once it can store again, and then receives the changes that the others have applied.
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

    /** Logs a warning at the first change that no other node has. */
    private void sayWhenAlone(List<ProcessId> members) {
        List<Integer> absent = members.size() > 1 ? List.of() : quorum.absent(members);
        if (!absent.isEmpty() && !isAlone) {
            log(
                    Level.WARNING,
                    "only this node has the latest changes: the process group has no pmxcfs from "
                            + Awaited.nodes(absent)
                            + "; if those nodes continue writing without this node, the changes made now will be lost");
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

    /** Returns whether changes can be stored. If they cannot, the node stays out of the group until they can. */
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
        // Only the status group announces anything on becoming synced.
    }

    @Override
    public void membersChanged(List<ProcessId> members, Group group) {
        // The tree does not depend on the membership.
    }
}
