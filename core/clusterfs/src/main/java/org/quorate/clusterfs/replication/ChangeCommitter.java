package org.quorate.clusterfs.replication;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.base.BrokenInvariantException;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.CommitAck;
import org.quorate.clusterfs.commit.CommitAckTable;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.ProposedChange;
import org.quorate.clusterfs.commit.SharedAck;
import org.quorate.clusterfs.commit.TreeFork;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.StoreException;

/**
 * Does a member's work within a term: it logs each delivered change, acknowledges it, and applies it when it is
 * committed. Members count the same acknowledgements in the same order, so they apply a change at the same point in the
 * group's order.
 *
 * <p>A member whose uncommitted changes are all its own does not wait for its own acknowledgement, since it knows what
 * it has stored. It also counts the acknowledgements that its daemon has seen on the token. That lets all of them travel
 * with its next change. A member never applies another member's change early, because that change's caller would lose
 * the result if an exchange then replaced its node's tree.
 */
final class ChangeCommitter {
    /** For how many ticks every change is confirmed at once, after one was committed without a late member. */
    private static final int CONFIRMING_TICKS = 30;

    private final ReplicationStateMachine machine;
    private final TreeReplication files;
    private final CommitLog log;

    /**
     * The message counts of this process's callers, by the hash that the log has after their change. The sender and count in a carried
     * change would not do, because a process may have the same pid after a reboot.
     */
    private final Map<Long, Long> callers = new LinkedHashMap<>();

    private CommitAckTable acks = new CommitAckTable(List.of(), members -> false);
    private WriteAuthority authority = WriteAuthority.NONE;
    private long committed;
    private CommitAck sent = new CommitAck(0, 0, 0);

    /** Whether all members have adopted the term. Before that, some would drop an acknowledgement. */
    private boolean isOpen;

    /**
     * Whether an acknowledgement is in flight. Only one is at a time; the next covers all that arrived meanwhile, so
     * concurrent writers share it.
     */
    private boolean isAckUnderWay;

    /** Whether a member is late, so that the others confirm what they have, and commit without it. */
    private boolean isConfirming;

    /**
     * For how many more ticks this member confirms although nobody is late. B is short of memory, and catches up between its stalls. If A
     * and C stopped confirming each time, their next change would wait for B again until their next ticks.
     */
    private int confirmingTicks;

    private boolean hasDiverged;

    /** Whether more messages are about to be delivered, whose changes the next acknowledgement should cover. */
    private boolean areAcksHeld;

    /**
     * The position that the delivered acknowledgements commit. It is the same on all members at any one point in the
     * group's order.
     */
    private long agreed;

    /** The position of the last change that another member sent, or that was carried into the term. */
    private long othersEnd;

    /** The end of the log at the last tick. */
    private long endAtTick;

    ChangeCommitter(ReplicationStateMachine machine, TreeReplication files, CommitLog log) {
        this.machine = machine;
        this.files = files;
        this.log = log;
    }

    /**
     * Starts a term after the log has been replaced at the end of an exchange. Callers whose changes are no longer
     * pending get EIO, because their result is unknown.
     */
    void begin(WriteAuthority ofTerm) {
        authority = ofTerm;
        acks = new CommitAckTable(machine.members().all(), files.quorum()::isInEveryQuorum);
        committed = log.applied();
        agreed = committed;
        othersEnd = log.end();
        endAtTick = log.end();
        sent = new CommitAck(log.applied(), log.hashAt(log.applied()), log.applied());
        isOpen = false;
        isAckUnderWay = false;
        isConfirming = false;
        confirmingTicks = 0;
        hasDiverged = false;
        Set<Long> pending = new HashSet<>();
        for (long position = log.applied() + 1; position <= log.end(); position++) {
            pending.add(log.hashAt(position));
        }
        List<Long> lost = new ArrayList<>();
        callers.entrySet().removeIf(caller -> !pending.contains(caller.getKey()) && lost.add(caller.getValue()));
        lost.forEach(count -> machine.answer(count, Result.refused(Errno.EIO)));
    }

    /** Starts acknowledging, now that all members have adopted the term. */
    void open() throws StoreException {
        isOpen = true;
        TreeFork fork = log.fork();
        if (fork != null && fork.isForced() && authority == WriteAuthority.MAJORITY) {
            // The fork is accepted when all members have shown that they have its tree.
            repeatAck();
        }
        advance();
    }

    void append(ProposedChange proposedChange) throws StoreException {
        try {
            log.append(proposedChange);
        } finally {
            // If the change could not be stored, its caller gets the error together with the other callers.
            if (proposedChange.sender().equals(machine.self())) {
                callers.put(log.hashAt(log.end()), proposedChange.message().count());
            } else {
                othersEnd = log.end();
            }
        }
        advance();
    }

    /** Counts acknowledgements that the group has delivered. */
    void acknowledged(List<SharedAck> delivered) throws StoreException {
        for (SharedAck shared : delivered) {
            isAckUnderWay &= !shared.senders().contains(machine.self());
            if (matchesLog(shared.ack())) {
                acks.put(shared);
            } else {
                diverged(shared.senders().getFirst());
            }
        }
        long agreedBefore = agreed;
        agreed = acks.committed(agreed);
        // Confirmations can outrun a healthy member, so extending a running period could make it endless.
        if (confirmingTicks == 0 && agreed > Math.max(agreedBefore, acks.receivedByAll())) {
            confirmingTicks = CONFIRMING_TICKS;
        }
        isConfirming = confirmingTicks > 0 || (isConfirming && acks.receivedByAll() <= agreedBefore);
        advance();
    }

    /** Commits this member's own changes by acknowledgements that the group has yet to deliver. */
    void previewed(List<SharedAck> undelivered) throws StoreException {
        if (isOpen) {
            commitOwnChanges(undelivered);
            advance();
        }
    }

    private void commitOwnChanges(List<SharedAck> undelivered) {
        // If A applied B's change early and the ring broke, B would get A's tree in the next exchange. B would never
        // apply the change itself, so its caller would not learn the result.
        if (othersEnd > agreed || committed == log.end()) {
            return;
        }
        List<SharedAck> known = new ArrayList<>();
        for (SharedAck shared : undelivered) {
            if (matchesLog(shared.ack())) {
                known.add(shared);
            }
        }
        known.add(new SharedAck(log.ack(), List.of(machine.self())));
        committed = acks.committedWith(known, committed);
    }

    /**
     * A ring breaks, and B skips a change that A has, so their logs have different changes at one position. If A counted B's
     * acknowledgement, it would commit a change that only A has stored.
     */
    private boolean matchesLog(CommitAck ack) {
        return ack.received() < log.applied()
                || (ack.received() <= log.end() && ack.hash() == log.hashAt(ack.received()));
    }

    /**
     * Starts a new exchange because the logs differ. When a ring changes, members that stay in the group may deliver
     * different messages (spec 20 §7.6).
     */
    private void diverged(CpgProcessId sender) {
        if (!hasDiverged) {
            hasDiverged = true;
            machine.log(
                    Level.NOTICE, sender + " has received different changes from those of this node - trigger resync");
            machine.restartExchange();
        }
    }

    private void advance() throws StoreException {
        if (!isOpen) {
            return;
        }
        if (machine.members().isAlone()) {
            committed = log.end();
            agreed = committed;
        } else {
            if (isConfirming) {
                log.confirm(acks.receivedByMajority());
            }
            acknowledge();
            committed = Math.max(committed, agreed);
            commitOwnChanges(List.of());
        }
        // A lone member is cut off, and its ring still delivers its own changes. Applying them would acknowledge writes
        // that the majority replaces.
        if (files.quorum().isQuorate() && !hasQuorumBeenBroken()) {
            updateFork();
            checkBeforeApplying();
            applyUpTo(committed);
        }
    }

    /** Checks what the proof of the commit protocol rests on. All values are this member's own conclusions. */
    private void checkBeforeApplying() {
        BrokenInvariantException.require(
                authority != WriteAuthority.NONE && log.term().number() == log.promised(),
                "changes are committed only in the term that was promised last",
                this);
        BrokenInvariantException.require(
                log.applied() <= committed && committed <= log.end(),
                "nothing uncommitted has been applied, and nothing is committed that is not stored",
                this);
        for (long position = Math.max(agreed, log.applied()) + 1; position <= committed; position++) {
            BrokenInvariantException.require(
                    log.changeAt(position).sender().equals(machine.self()),
                    "only a member's own changes are applied before the group has delivered their acknowledgements",
                    this);
        }
    }

    /**
     * A is the only member, loses quorum, and gets it back. B and C may have written in between, and only the next exchange can
     * tell. Until then, A must not commit in its old term.
     */
    private boolean hasQuorumBeenBroken() {
        return log.lastTerm().standing() == LastTerm.Standing.LEFT_WITH_VOTE;
    }

    /**
     * Lets a tree that was written with lowered votes or in local mode count like any other, once a real quorum builds on it.
     * Otherwise it would still yield in a later merge, and the changes that this quorum has acknowledged would be lost.
     */
    private void updateFork() throws StoreException {
        TreeFork fork = log.fork();
        if (fork == null || !fork.isForced()) {
            return;
        }
        boolean commits = log.applied() < committed;
        if (authority == WriteAuthority.MAJORITY
                && (commits || machine.members().isAlone() || acks.hasHeardFromAll())) {
            log.setFork(fork.acceptedAt(files.tree().root().version()));
        } else if (authority == WriteAuthority.QUORUM && commits) {
            log.setFork(fork.continuedByQuorum());
        }
    }

    void holdAcks(boolean areHeld) {
        areAcksHeld = areHeld;
    }

    /** Sends an acknowledgement if the others may need one. */
    void acknowledge() {
        if (!sendsAcks() || areAcksHeld) {
            return;
        }
        CommitAck ack = log.ack();
        boolean isNews =
                ack.received() > sent.received() || (ack.confirmed() > sent.confirmed() && ack.confirmed() > agreed);
        if (isNews && !isAckUnderWay) {
            send(ack);
        }
    }

    private void send(CommitAck ack) {
        sent = ack;
        isAckUnderWay = true;
        machine.sendExtension(DcdbExtensionMessage.ACK, ack.encode());
    }

    /** Resends the acknowledgement, because some members may have missed it, or a change, when the ring changed. */
    void repeatAck() {
        if (sendsAcks()) {
            send(log.ack());
        }
    }

    boolean sendsAcks() {
        return isOpen && !machine.members().isAlone();
    }

    /** Applies pending changes to the tree and answers their callers. */
    void applyUpTo(long position) throws StoreException {
        boolean wasFull = log.isFull();
        while (log.applied() < position && !machine.mode().isOut()) {
            ProposedChange proposedChange = log.changeAt(log.applied() + 1);
            Long count = callers.remove(log.hashAt(log.applied() + 1));
            DeliveryOutcome delivery = files.apply(
                    proposedChange.sender(),
                    proposedChange.operation(files.tree()),
                    proposedChange.message().time(),
                    machine.view());
            try {
                if (delivery.next() == DeliveryOutcome.Next.CONTINUE) {
                    log.markApplied();
                }
            } finally {
                if (count != null) {
                    machine.answer(count, files.quorum().isQuorate() ? delivery.result() : Result.refused(Errno.EIO));
                }
            }
            machine.end(delivery.next());
        }
        if (wasFull) {
            machine.sendWaiting();
        }
    }

    /**
     * Starts confirming if a change is still waiting. Confirming costs a message from each member, so it does not start
     * earlier.
     */
    void tick() throws StoreException {
        endAtTick = log.end();
        confirmingTicks = Math.max(0, confirmingTicks - 1);
        if (agreed < log.end()) {
            isConfirming = true;
            advance();
        }
    }

    boolean isOutOfStep() {
        return log.applied() != agreed;
    }

    List<CpgProcessId> awaited() {
        return committed < log.end() ? acks.lacking(committed + 1) : List.of();
    }

    /**
     * Returns whether the oldest change waits, and beginning to confirm would not commit it. Under load some change is always in flight,
     * so a member for which no caller can be waiting leaves the first tick to the writers.
     */
    boolean isBlocked() {
        boolean isUrgent = !callers.isEmpty() || log.isFull() || committed < endAtTick;
        return isUrgent && committed < log.end() && (isConfirming || acks.receivedByMajority() <= committed);
    }

    /** Returns the members without which the last changes were committed. */
    List<CpgProcessId> lagging() {
        return acks.lacking(agreed);
    }

    /** Answers all callers whose changes are pending. The changes stay in the log. */
    void answerAll(Errno reason) {
        List<Long> counts = List.copyOf(callers.values());
        callers.clear();
        counts.forEach(count -> machine.answer(count, Result.refused(reason)));
    }

    @Override
    public String toString() {
        return "authority %s, committed %d, agreed %d, %s".formatted(authority, committed, agreed, log);
    }
}
