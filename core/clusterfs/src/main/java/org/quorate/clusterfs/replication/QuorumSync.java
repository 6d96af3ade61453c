package org.quorate.clusterfs.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.SyncPosition;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/**
 * Carries out fsync: it asks the members to sync the changes up to a position, and answers the caller when every group
 * that may write after a power failure includes one of the disks that have them. In a group with Proxmox's pmxcfs, it
 * can only sync this node's disk.
 */
final class QuorumSync {
    /** After this many ticks, a caller stops waiting for the disks that safety does not require. */
    private static final int LATE_AFTER_TICKS = 2;

    /** The position before that of the tree with which a term begins. */
    private static final long NOTHING = -1;

    private static final class Caller {
        private final long since;
        private final Consumer<Result> answer;
        private long position;
        private int ticks;

        Caller(long position, long since, Consumer<Result> answer) {
            this.position = position;
            this.since = since;
            this.answer = answer;
        }
    }

    private final ReplicationStateMachine machine;
    private final WriteQuorum quorum;
    private final CommitLog log;
    private final BackgroundSync disk;
    private final WitnessClient witness;
    private final CancellableSync requestedSync;
    private final List<Caller> callers = new ArrayList<>();

    /** The position up to which each member has reported its disk to have the current term's changes. */
    private final Map<CpgProcessId, Long> synced = new HashMap<>();

    /** The positions that this member has been asked to sync, and has not synced yet. */
    private final NavigableSet<Long> requested = new TreeSet<>();

    /** The members that have kept a caller waiting, and have not reported since. Later callers do not wait for them. */
    private final Set<CpgProcessId> late = new HashSet<>();

    /**
     * The nodes whose disks may still show an earlier term of a minority, or a witness that is no longer used. After a power
     * failure they would write alone, so no other disks can stand in for theirs until they have reported a sync.
     */
    private final Set<Integer> indispensable = new HashSet<>();

    private boolean mayHaveMinorityOnDisk;

    private boolean isOpen;

    /** Whether some member is Proxmox's pmxcfs, which knows no requests to sync, so that only this node's disk is awaited. */
    private boolean isLocal;

    QuorumSync(
            ReplicationStateMachine machine,
            WriteQuorum quorum,
            CommitLog log,
            BackgroundSync disk,
            WitnessClient witness) {
        this.witness = witness;
        this.machine = machine;
        this.quorum = quorum;
        this.log = log;
        this.disk = disk;
        this.requestedSync = new CancellableSync(disk);
        this.mayHaveMinorityOnDisk = !log.state().term().isOfMajority();
    }

    boolean mayHaveMinorityOnDisk() {
        return mayHaveMinorityOnDisk;
    }

    void promised(CommitHelloRound round) {
        mayHaveMinorityOnDisk |= !round.term().isOfMajority()
                || round.withFormerWitness().contains(machine.self().nodeId());
        indispensable.removeAll(machine.members().nodeIds());
        indispensable.addAll(round.withMinorityOnDisk());
        indispensable.addAll(round.withFormerWitness());
    }

    boolean hasCallers() {
        return !callers.isEmpty();
    }

    /** Holds the callers back, because an exchange begins or the group is left. */
    void close() {
        isOpen = false;
        requestedSync.cancel();
        synced.clear();
        requested.clear();
    }

    /** Resumes when all members have the leader's tree, which has all that the waiting callers have seen. */
    void open(boolean doAllAnswer) {
        if (isOpen) {
            return;
        }
        isOpen = true;
        isLocal = !doAllAnswer;
        late.retainAll(machine.members().all());
        if (!isLocal && indispensable.contains(machine.self().nodeId())) {
            requestReceived(log.applied());
        }
        callers.forEach(caller -> caller.position = log.applied());
        request();
    }

    void sync(boolean mayWrite, Consumer<Result> answer) {
        callers.add(new Caller(log.applied(), machine.elapsed(), answer));
        if (mayWrite) {
            answerDurable();
            request();
        } else {
            giveUp();
        }
    }

    private void request() {
        // During an exchange, the leader's tree may be about to replace this one, and positions begin again after it.
        if (!isOpen || callers.isEmpty()) {
            return;
        }
        if (isLocal) {
            syncLocally(Result.OK);
        } else {
            send(DcdbExtensionMessage.FSYNC_REQUEST, callers.getLast().position);
        }
    }

    /** Fails the callers, because no quorum can sync. They still get their changes onto this node's disk. */
    void giveUp() {
        syncLocally(Result.refused(Errno.EBUSY));
    }

    private void syncLocally(Result result) {
        List<Caller> covered = List.copyOf(callers);
        if (!covered.isEmpty()) {
            disk.start(isSynced -> answer(covered::contains, isSynced ? result : Result.refused(Errno.EIO)));
        }
    }

    private void send(int type, long position) {
        machine.sendExtension(type, new SyncPosition(position).encode());
    }

    void requestReceived(long position) {
        long reported = synced.getOrDefault(machine.self(), NOTHING);
        if (position <= reported) {
            // The requester may have missed the report in a ring change.
            send(DcdbExtensionMessage.FSYNC_DONE, reported);
        } else {
            requested.add(position);
            syncIfRequested();
        }
    }

    /** Syncs this member's disk once it has applied the changes that a member has asked for. */
    void syncIfRequested() {
        if (!isOpen || requestedSync.isRunning() || requested.isEmpty() || requested.first() > log.applied()) {
            return;
        }
        // The position is read first, because a change that is applied while the disk syncs may not be covered.
        long position = log.applied();
        requestedSync.start(isSynced -> {
            report(position, isSynced);
            syncIfRequested();
        });
    }

    private void report(long position, boolean isSynced) {
        requested.headSet(position, true).clear();
        if (isSynced) {
            mayHaveMinorityOnDisk = !log.state().term().isOfMajority();
            send(DcdbExtensionMessage.FSYNC_DONE, position);
        } else {
            answerAll(Errno.EIO);
        }
    }

    void reportReceived(CpgProcessId sender, long position) {
        synced.merge(sender, position, Math::max);
        late.remove(sender);
        indispensable.remove(sender.nodeId());
        answerDurable();
    }

    /** Without quorum, another partition may be writing, and its files may replace even those that all members have synced. */
    void answerDurable() {
        if (isOpen && quorum.isQuorate()) {
            answer(this::isDurable, Result.OK);
        }
    }

    private List<CpgProcessId> lacking(Caller caller) {
        return machine.members().all().stream()
                .filter(member -> synced.getOrDefault(member, NOTHING) < caller.position)
                .toList();
    }

    /**
     * Returns the nodes that vote in the ring, but could write after a power failure as if they had missed nothing. These are
     * the members that have not synced, and the uninformed nodes: pmxcfs is killed on B and C, and A syncs alone. After a power
     * failure, the disks of B and C show a term of all three, so they write without A.
     */
    private List<Integer> awaitedNodes(Caller caller) {
        Set<Integer> nodes = new TreeSet<>(Integer::compareUnsigned);
        nodes.addAll(log.lastTerm().uninformed());
        nodes.retainAll(quorum.layout().ring());
        lacking(caller).forEach(member -> nodes.add(member.nodeId()));
        return List.copyOf(nodes);
    }

    private boolean isDurable(Caller caller) {
        List<CpgProcessId> lacking = lacking(caller);
        List<CpgProcessId> having = new ArrayList<>(machine.members().all());
        having.removeAll(lacking);
        List<Integer> awaited = awaitedNodes(caller);
        // A wrote alone, B and C have joined it, and its disk hangs. After a power failure, A would write alone again,
        // without what B and C have synced.
        if (awaited.stream().anyMatch(indispensable::contains)) {
            return false;
        }
        if (awaited.isEmpty() || quorum.isInEveryQuorum(having)) {
            return true;
        }
        // Of two nodes with a QDevice, B's disk hangs. A's disk is not in every quorum, because B and the QDevice are
        // one. But after a power failure B alone waits for A: only a majority writes without all members of its last
        // term. A witness would let B write, so it must know first.
        Set<Integer> safe = having.stream().map(CpgProcessId::nodeId).collect(Collectors.toSet());
        return !having.isEmpty()
                && (caller.ticks >= LATE_AFTER_TICKS || late.containsAll(lacking))
                && quorum.layout().isInEveryMajority(safe)
                && witness.holdsBack(awaited.getFirst());
    }

    /**
     * Repeats the request, which a ring change may have lost, and answers the callers that have waited long enough.
     *
     * @param answerWithin the longest time that a caller waits, in seconds
     */
    void tick(long answerWithin) {
        for (Caller caller : callers) {
            if (++caller.ticks >= LATE_AFTER_TICKS && isOpen) {
                late.addAll(lacking(caller));
            }
        }
        answerDurable();
        Predicate<Caller> isExpired = caller -> machine.elapsed() - caller.since >= answerWithin;
        if (!callers.isEmpty() && isExpired.test(callers.getFirst())) {
            machine.log(
                    Level.WARNING,
                    "returned EBUSY to fsync after waiting %d s: %s"
                            .formatted(answerWithin, reason(callers.getFirst())));
            answer(isExpired, Result.refused(Errno.EBUSY));
        }
        if (!isLocal) {
            request();
        }
    }

    private String reason(Caller caller) {
        if (!isOpen) {
            return machine.waitReason().text();
        }
        return "the changes have not reached the disk of %s; check the disk and pmxcfs there%s"
                .formatted(
                        isLocal ? "this node" : WaitReason.nodes(awaitedNodes(caller)),
                        witness.isBound() ? ", and qnetd and its disk" : "");
    }

    void answerAll(Errno reason) {
        answer(_ -> true, Result.refused(reason));
    }

    private void answer(Predicate<Caller> which, Result result) {
        List<Caller> answered = new ArrayList<>();
        callers.removeIf(caller -> which.test(caller) && answered.add(caller));
        answered.forEach(caller -> caller.answer.accept(result));
    }
}
