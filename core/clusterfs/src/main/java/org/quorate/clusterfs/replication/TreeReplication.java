package org.quorate.clusterfs.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.EntryUpdateCodec;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreePath;

/** Replicates the file tree in the group {@code pve_dcdb_v1} (spec 60 §4.6). */
public final class TreeReplication implements ReplicatedState {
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
        void delivering(CpgProcessId sender, Operation operation);
    }

    /** Follows the tree's changes and state exchanges. */
    interface Observer {
        default void applied(Operation operation, Stamp stamp, Result result) {}

        /** Is called before any update is sent. Returns false to leave the group. */
        default boolean statesCompared(List<TreeIndexComparison.Member> members, TreeIndexComparison exchange) {
            return true;
        }
    }

    private static final TreePath COROSYNC_CONF = TreePath.of("corosync.conf");

    private final Tree tree;
    private final WriteQuorum quorum;
    private final CorosyncConfListener listener;
    private final LogSink log;
    private DeliveryListener deliveries = (sender, operation) -> {};
    private Observer observer = new Observer() {};

    private final List<Entry> updates = new ArrayList<>();
    private long updateMemory;
    private @Nullable TreeIndex ownIndex;
    private @Nullable TreeIndex leaderIndex;

    /**
     * Whether the last exchange missed an update. A member that misses one twice in a row stops, because all others
     * have to wait for each of its joins.
     */
    private boolean hasMissedUpdate;

    private @Nullable CpgProcessId leader;
    private boolean isAlone;
    private @Nullable Runnable onKinship;
    private boolean isStrange;

    /** Creates the replication of a tree. */
    public TreeReplication(Tree tree, WriteQuorum quorum, CorosyncConfListener listener, LogSink log) {
        this.tree = tree;
        this.quorum = quorum;
        this.listener = listener;
        this.log = log;
    }

    Tree tree() {
        return tree;
    }

    WriteQuorum quorum() {
        return quorum;
    }

    void observe(Observer next) {
        observer = next;
    }

    /** Sets the listener for the changes that are delivered from now on. */
    public void setDeliveryListener(DeliveryListener hearer) {
        deliveries = hearer;
    }

    /**
     * Marks this tree as possibly belonging to another cluster. The next state exchange with other members decides. A
     * tree that has nothing in common with theirs neither replaces theirs nor is replaced.
     *
     * @param kin is run if the tree does belong to the cluster
     */
    public void requireRelatedTree(Runnable kin) {
        onKinship = kin;
    }

    /**
     * Returns whether the tree may take part in an exchange with these members. It must have something in common with
     * the leader's tree or, if this node leads, with any other tree. A third member whose tree is unrelated to both
     * decides for itself.
     */
    private boolean isRelated(List<TreeIndexComparison.Member> members, CpgProcessId leading, CpgProcessId self) {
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
    public Optional<Set<CpgProcessId>> processStates(List<MemberSyncState> states, GroupContext group) {
        List<TreeIndexComparison.Member> members = new ArrayList<>();
        for (MemberSyncState state : states) {
            String fault = TreeIndex.fault(state.body());
            if (fault != null) {
                log.log(fault.startsWith("memdb") ? Domain.MAIN : Domain.DCDB, Level.CRIT, fault);
                return Optional.empty();
            }
            TreeIndexComparison.Member member =
                    new TreeIndexComparison.Member(state.member(), TreeIndex.decode(state.body()));
            members.add(member);
            if (state.member().equals(group.self())) {
                ownIndex = member.index();
            }
        }
        TreeIndexComparison exchange = new TreeIndexComparison(members);
        if (!isRelated(members, exchange.leader(), group.self()) || !observer.statesCompared(members, exchange)) {
            return Optional.empty();
        }
        leaderIndex = exchange.leaderIndex();
        leader = exchange.leader();
        log(Level.NOTICE, "leader is " + exchange.leader());
        log(
                Level.NOTICE,
                "synced members: "
                        + exchange.synced().stream().map(CpgProcessId::toString).collect(Collectors.joining(", ")));
        if (exchange.leader().equals(group.self()) && !sendUpdates(exchange, group)) {
            return Optional.empty();
        }
        return Optional.of(exchange.synced());
    }

    private boolean sendUpdates(TreeIndexComparison exchange, GroupContext group) {
        log(Level.NOTICE, "start sending inode updates");
        int sent = 0;
        for (long inode : exchange.lacking()) {
            Entry entry = tree.byInode(inode);
            if (entry == null) {
                log(Level.CRIT, "can get inode data for inode %016X".formatted(inode));
            } else if (group.sendUpdate(() -> EntryUpdateCodec.encode(entry))) {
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
        return switch (EntryUpdateCodec.decode(body)) {
            case Decoded.Malformed<Entry>(String reason) -> {
                log(Level.CRIT, reason);
                yield false;
            }
            case Decoded.Value<Entry>(Entry entry) -> {
                // The leader sends what any member lacks. Of an entry that this tree has already, only a reference is
                // kept.
                updateMemory += tree.ownCopyOf(entry) != null ? Entry.OVERHEAD : entry.memory();
                if (tree.reserveMemory(updateMemory)) {
                    updates.add(tree.stage(entry));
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
        return ownIndex != null && ownIndex.hasOwnEntries() && !ClusterId.isOnlyChangeOf(tree);
    }

    /**
     * Returns the last version that this tree can have in common with the leader's, if the leader's updates show that the two have diverged.
     * A tree that is merely behind has every entry that the leader last changed at or before this tree's version, and a lower
     * version than the leader's.
     */
    OptionalLong divergence() {
        if (!hasOwnEntries()) {
            return OptionalLong.empty();
        }
        long version = tree.root().version();
        OptionalLong byUpdates = updates.stream()
                .filter(entry -> Long.compareUnsigned(entry.version(), version) <= 0)
                .filter(entry -> tree.ownCopyOf(entry) == null)
                .mapToLong(entry -> entry.version() - 1)
                .min();
        boolean hasMore = ownIndex != null
                && leaderIndex != null
                && leaderIndex.version() == version
                && !ownIndex.missingIn(leaderIndex).isEmpty();
        return byUpdates.isEmpty() && hasMore ? OptionalLong.of(version) : byUpdates;
    }

    @Override
    public DeliveryOutcome.Next commitUpdates(GroupContext group) {
        log(Level.NOTICE, "update complete - trying to commit (got %d inode updates)".formatted(updates.size()));
        if (ownIndex == null || leaderIndex == null) {
            return DeliveryOutcome.Next.REJOIN;
        }
        Set<Long> received = updates.stream().map(Entry::inode).collect(Collectors.toSet());
        hasMissedUpdate = !hasMissedUpdate && !received.containsAll(leaderIndex.differingFrom(ownIndex));
        if (hasMissedUpdate) {
            // A member can miss a message when the ring changes (spec 20 §7.6). Nothing is wrong with its tree then.
            log(Level.CRIT, "an update from the leader is missing - trigger resync");
            return DeliveryOutcome.Next.REJOIN;
        }
        int count = updates.size();
        if (!tree.commitUpdates(ownIndex, leaderIndex, updates, group.now().elapsed())) {
            return tree.hasFailedForGood() ? DeliveryOutcome.Next.STOP : DeliveryOutcome.Next.REJOIN;
        }
        leader().ifPresent(from -> log.remember(
                EventData.of(EventCode.SYNCHRONIZED).withNode(from.nodeId()).withAmount(count),
                "synchronized from " + from));
        listener.corosyncConfChanged(false);
        return DeliveryOutcome.Next.CONTINUE;
    }

    @Override
    public void dropExchange() {
        updates.clear();
        updateMemory = 0;
        tree.releaseMemory();
        ownIndex = null;
        leaderIndex = null;
    }

    @Override
    public DeliveryOutcome deliver(CpgProcessId sender, PmxcfsMessage.Normal message, GroupContext group) {
        DeliveryOutcome refusal = refuse(message, group.members());
        return refusal != null
                ? refusal
                : apply(
                        sender,
                        TreeOperationCodec.decode(message.subtype(), message.body())
                                .orThrow(),
                        message.time(),
                        group);
    }

    /** Returns the outcome of a delivered message that must not be applied, or null if it may be applied. */
    @Nullable
    DeliveryOutcome refuse(PmxcfsMessage.Normal message, List<CpgProcessId> members) {
        if (!TreeOperationCodec.isSubtype(message.subtype())) {
            log(Level.CRIT, "received unknown message type (msg_type == %d)".formatted(message.subtype()));
            return DeliveryOutcome.rejoin(Errno.EIO);
        }
        if (!quorum.isQuorate()) {
            log(Level.CRIT, "received write while not quorate - trigger resync");
            return DeliveryOutcome.rejoin(Errno.EPERM);
        }
        if (!quorum.holdsWith(members)) {
            log(Level.NOTICE, "received write while most nodes are not in the process group - trigger resync");
            return DeliveryOutcome.rejoin(Errno.EIO);
        }
        if (TreeOperationCodec.decode(message.subtype(), message.body())
                instanceof Decoded.Malformed<Operation>(String reason)) {
            log(Level.CRIT, reason);
            return DeliveryOutcome.rejoin(Errno.EIO);
        }
        return null;
    }

    /** Applies a change that has passed {@link #refuse}. */
    DeliveryOutcome apply(CpgProcessId sender, Operation operation, int mtime, GroupContext group) {
        long seconds = group.now().elapsed();
        if (operation instanceof Operation.UnlockRequest request
                && group.lowestNodeId() == group.self().nodeId()
                && tree.mayUnlock(request, seconds)) {
            Operation unlock = new Operation.Unlock(request.path(), request.checksum());
            group.send(TreeOperationCodec.subtype(unlock), TreeOperationCodec.encode(unlock));
        }
        deliveries.delivering(sender, operation);
        Stamp stamp = new Stamp(sender.nodeId(), mtime, seconds);
        Result result = tree.apply(operation, stamp);
        if (tree.hasFailed()) {
            // The node rejoins once it can store again, and then receives the changes that the others have applied.
            return new DeliveryOutcome(
                    result, tree.hasFailedForGood() ? DeliveryOutcome.Next.STOP : DeliveryOutcome.Next.REJOIN);
        }
        observer.applied(operation, stamp, result);
        if (result.isOk()) {
            warnIfAlone(group.members());
        }
        if (result.isOk() && changesCorosyncConf(operation)) {
            listener.corosyncConfChanged(sender.equals(group.self()));
        }
        return DeliveryOutcome.done(result);
    }

    /** Logs a warning at the first change that no other node has. */
    private void warnIfAlone(List<CpgProcessId> members) {
        List<Integer> absent = members.size() > 1 ? List.of() : quorum.absent(members);
        if (!absent.isEmpty() && !isAlone) {
            log(
                    Level.WARNING,
                    "only this node has the latest changes: the process group has no pmxcfs from "
                            + WaitReason.nodes(absent)
                            + "; if those nodes continue writing without this node, the changes made now will be lost");
        }
        isAlone = !absent.isEmpty();
    }

    private static boolean changesCorosyncConf(Operation operation) {
        if (operation instanceof Operation.Rename rename) {
            return rename.to().equals(COROSYNC_CONF);
        }
        return (operation instanceof Operation.Write || operation instanceof Operation.Create)
                && operation.path().equals(COROSYNC_CONF);
    }

    @Override
    public @Nullable Errno refusal() {
        if (tree.hasFailed()) {
            return Errno.EIO;
        }
        return quorum.isQuorate() ? null : Errno.EACCES;
    }

    @Override
    public boolean isAcknowledged(List<CpgProcessId> members) {
        return quorum.holdsWith(members);
    }

    @Override
    public List<Integer> missing(List<CpgProcessId> members) {
        return quorum.missing(members);
    }

    @Override
    public Optional<CpgProcessId> leader() {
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
    public void synced(GroupContext group) {
        // Only the status group announces anything on becoming synced.
    }

    @Override
    public void membersChanged(List<CpgProcessId> members, GroupContext group) {
        // The tree does not depend on the membership.
    }
}
