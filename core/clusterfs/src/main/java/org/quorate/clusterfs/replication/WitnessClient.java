package org.quorate.clusterfs.replication;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.WitnessRecord;
import org.quorate.base.WitnessRecord.Request;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.StaleFilesRule;
import org.quorate.clusterfs.commit.WitnessRule;

/** Reads and writes qnetd's record for one of two nodes (docs/internals/witness.md). One request is under way at a time. */
final class WitnessClient {
    private static final int POLL_TICKS = 10;

    /** For how many ticks a node that has its peer's vote waits for the witness. */
    private static final int BYPASS_TICKS = 2;

    /** What the record means for a member that is alone, and is about to send its hello. */
    enum Verdict {
        /** The hello must wait for an answer. */
        PENDING,
        /** The peer has gone on alone, or may have. */
        OUTDATED,
        /** The node may write whatever the stale-files rule says, and its term counts as a recovery. */
        VOUCHED,
        /** The node may write, but nobody wants to. It begins no term yet, so that its peer can still boot alone. */
        DORMANT,
        /** The stale-files rule decides. */
        SILENT
    }

    private final ReplicationStateMachine machine;
    private final WriteQuorum quorum;
    private final CommitLog log;

    /** The last answer; null if there was none. */
    private @Nullable WitnessRecord record;

    /** The answer that this member had when it sent its hello. */
    private @Nullable WitnessRecord recordAtHello;

    /** The last write that was sent. A record that merely has the same term may be another cluster's, and about to be cleared. */
    private Request written = Request.READ;

    private int exchanges;
    private int ticksInExchange;
    private int ticksToPoll;
    private boolean isAsking;
    private boolean mayWrite;

    /** Whether the last answer is to a request of the current exchange. */
    private boolean isFresh;

    /** Whether a poll has been answered since {@link #needsExchange} last looked. */
    private boolean hasPolled;

    /** The witness that this member named in its last hello to the peer, and the one that the log has last named. */
    private long offered;

    private long logged;

    /** Whether the peer may have taken up this member's offer in a term that this member has not adopted. */
    private boolean isOfferOpen;

    WitnessClient(ReplicationStateMachine machine, WriteQuorum quorum, CommitLog log) {
        this.machine = machine;
        this.quorum = quorum;
        this.log = log;
    }

    private boolean isUsed() {
        return quorum.witness().isPresent() && quorum.layout().isPair();
    }

    /** Returns whether the peer may rely on this node to tell the witness. */
    boolean isBound() {
        return isUsed() && (log.lastTerm().witness().id() != 0 || isOfferOpen);
    }

    /** @param isAfterEviction whether the peer has left without answering a probe */
    void exchangeBegins(boolean isAfterEviction) {
        exchanges++;
        // Writes have already waited for the eviction, and a sick peer is not one that is about to leave the ring.
        ticksInExchange = isAfterEviction ? 1 : 0;
        isFresh = false;
    }

    /**
     * Judges a member that is alone and quorate. Before it may begin a term, the record must show that the peer misses it.
     *
     * @param last the record for its hello
     * @param term the number of the term that it would begin
     * @param hasWork whether a change or an fsync is waiting
     */
    Verdict consult(LastTerm last, long term, boolean hasWork) {
        long version = log.state().reach();
        boolean passes = new StaleFilesRule(Map.of(machine.self().nodeId(), last))
                .awaited(version, false)
                .isEmpty();
        // With the peer's vote, the node must go on even if qnetd is down, and tells it afterwards. It still waits
        // for a moment, because a peer that shuts down leaves the group just before it leaves the ring.
        boolean mayBypass = passes
                && !WitnessRule.needsRecord(last)
                && quorum.layout().ring().size() > 1
                && (!isBound() || ticksInExchange >= BYPASS_TICKS);
        if (!isUsed() || !quorum.layout().hasDevice() || mayBypass) {
            return Verdict.SILENT;
        }
        WitnessRecord known = record;
        if (!isFresh) {
            ask(Request.READ, false);
            return Verdict.PENDING;
        }
        if (known == null) {
            // The QDevice has died or lost qnetd, but its vote still counts. The peer would never hear of this term.
            return passes && isBound() ? Verdict.PENDING : Verdict.SILENT;
        }
        if (WitnessRule.refuses(last, known)) {
            return Verdict.OUTDATED;
        }
        boolean isVouched = WitnessRule.vouchesFor(last, version, known);
        // The QDevice's failover window would end while the node is dormant.
        if (isVouched && !hasWork && last.members().size() > 1 && last.standing() != LastTerm.Standing.EXEMPT) {
            return Verdict.DORMANT;
        }
        // A survivor goes on although qnetd cannot store the term, or has no record at all.
        if ((passes || isVouched) && known.revision() != 0 && !write(known, true, term)) {
            return Verdict.PENDING;
        }
        // Suppose that A writes alone, its disk hangs, B joins, and A loses power. A then takes itself for the last one
        // running. Its term must count as a recovery all the same, or B's longer unsynced tail would replace it.
        boolean wasAway = !last.isOpen() && last.standing() != LastTerm.Standing.EXEMPT;
        return isVouched && (!passes || wasAway) ? Verdict.VOUCHED : Verdict.SILENT;
    }

    /** Returns whether an answer to the current exchange shows that the peer has gone on alone. */
    boolean hasSeenTakeover(LastTerm last) {
        return isFresh && record != null && WitnessRule.isOutdated(last, record);
    }

    /** Returns the witness for this member's hello. Only a group of both nodes can change it. */
    long offerWith(LastTerm last) {
        if (machine.members().isAlone()) {
            return last.witness().id();
        }
        recordAtHello = record;
        offered = usable();
        isOfferOpen |= offered != 0;
        return offered;
    }

    private long usable() {
        if (!isUsed()) {
            return 0;
        }
        // After a power failure qnetd may boot last, and the next power failure may come before it has.
        if (record == null || record.id() == WitnessRecord.PARTIAL) {
            return log.lastTerm().witness().id();
        }
        return record.isStored() ? record.id() : 0;
    }

    /**
     * Is called when this member has the tree of a term of both nodes. Whatever the peer had told the witness before its hello is
     * older than that term. A higher number is therefore left from an earlier cluster of the same name, and is cleared.
     */
    void sharedTermBegan() {
        isOfferOpen = false;
        long agreed = log.lastTerm().witness().id();
        if (agreed != logged) {
            logged = agreed;
            machine.log(
                    Level.NOTICE,
                    agreed != 0
                            ? "qnetd is the witness of both nodes, so either can boot alone"
                            : "the nodes have no witness any more, so one that boots alone waits for the other");
        }
        if (recordAtHello != null && recordAtHello.missedHere() > log.term().number()) {
            ask(new Request(recordAtHello.revision(), false, 0), false);
        }
    }

    /**
     * Returns whether the witness would refuse a node after a power failure, because it lacks changes of the current term. If not, it
     * is asked to.
     */
    boolean holdsBack(int node) {
        return !isBound() || tell(node != machine.self().nodeId());
    }

    /**
     * Tells the witness of the term of a member that is alone, if it has not heard of that, or has forgotten it. Returns whether it has
     * stored the term.
     */
    boolean remindOfTerm() {
        return tell(true);
    }

    /** An outdated node must not hold back its peer, which has the newer files. */
    private boolean tell(boolean isOfPeer) {
        WitnessRecord known = record;
        return known != null
                && known.revision() != 0
                && !WitnessRule.isOutdated(log.lastTerm(), known)
                && write(known, isOfPeer, log.term().number())
                && known.isStored();
    }

    /** Returns whether the record shows that a node has missed a term, and otherwise sends that. */
    private boolean write(WitnessRecord known, boolean isOfPeer, long term) {
        boolean isSent =
                written.term() == term && written.isOfPeer() == isOfPeer && written.revision() != known.revision();
        if (isSent && term == (isOfPeer ? known.missedByPeer() : known.missedHere())) {
            return true;
        }
        if (mayWrite) {
            ask(new Request(known.revision(), isOfPeer, term), false);
        }
        return false;
    }

    /**
     * Returns whether the last poll calls for a new exchange. It does so once for each poll.
     *
     * @param isWaiting whether this member is alone and waits for its peer
     */
    boolean needsExchange(boolean isDormant, boolean isWaiting) {
        WitnessRecord known = record;
        if (!hasPolled) {
            return false;
        }
        hasPolled = false;
        if (!machine.members().isAlone()) {
            // A late disk is held back until the next term.
            return usable() != offered
                    || (known != null && known.missedHere() >= log.term().number());
        }
        boolean isVouched = known != null
                && WitnessRule.vouchesFor(log.lastTerm(), log.state().reach(), known);
        return isVouched ? isWaiting : isDormant && known != null;
    }

    /** Returns why the witness does not end this node's wait, or an empty string if there is none to ask. */
    String objection() {
        LastTerm last = log.lastTerm();
        if (!isUsed() || !quorum.layout().hasDevice() || record == null) {
            return "";
        }
        if (last.witness().sharedTerm() != 0
                && record.missedHere() >= last.witness().sharedTerm()) {
            return "qnetd has recorded that it went on without this node";
        }
        return record.id() == last.witness().id() && record.isStored()
                ? "it may have gone on with this node's vote, or this disk has lost files"
                : "qnetd has no record that both nodes have agreed on, or cannot write it";
    }

    /** @param isUrgent whether the exchange or a failover depends on the witness, which is then asked at each tick */
    void tick(boolean isUrgent) {
        ticksInExchange += isUrgent ? 1 : 0;
        if (isUsed() && (--ticksToPoll <= 0 || isUrgent)) {
            ask(Request.READ, true);
        }
    }

    private void ask(Request request, boolean isPoll) {
        if (isAsking) {
            return;
        }
        isAsking = true;
        ticksToPoll = POLL_TICKS;
        boolean isRead = request.equals(Request.READ);
        written = isRead ? written : request;
        int exchange = exchanges;
        quorum.witness().orElseThrow().ask(request, answer -> {
            isAsking = false;
            record = answer.orElse(null);
            isFresh = exchange == exchanges;
            hasPolled |= isPoll;
            // A write that the QDevice has declined is repeated only after the next tick.
            mayWrite = isRead || (record != null && record.revision() != request.revision());
        });
    }
}
