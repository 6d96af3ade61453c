package org.quorate.clusterfs.replication;

import java.util.Map;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.tree.StoreException;

/** Feeds {@link LastTermTable} with what the process sees, and stores the resulting record in the commit log. */
final class LastTermTracker {
    /** The term numbers of a ring begin at this multiple of its sequence. */
    private static final long TERMS_PER_RING = 1_000_000;

    /** No cluster reaches this ring sequence. The limit keeps a damaged one from overflowing the term numbers. */
    private static final long HIGHEST_RING_SEQUENCE = 1L << 40;

    private final ReplicationStateMachine machine;
    private final WriteQuorum quorum;
    private final CommitLog log;
    private final Runnable startSync;
    private TermState state = TermState.of(LastTerm.NONE);
    private long daemon;

    /** The sequence of the last quorate ring whose votes the table has seen. */
    private long readRing;

    /**
     * Creates the tracker.
     *
     * @param startSync has the commit log synced in the background
     */
    LastTermTracker(ReplicationStateMachine machine, WriteQuorum quorum, CommitLog log, Runnable startSync) {
        this.machine = machine;
        this.quorum = quorum;
        this.log = log;
        this.startSync = startSync;
    }

    /** The log outlives this object if the process gets another ID in the group, so the log's record counts. */
    private TermState state() {
        return state.with(log.lastTerm());
    }

    /** Applies an event that changes only what the process keeps in memory. */
    void note(TermEvent event) {
        state = LastTermTable.next(state(), event);
    }

    /** Applies an event, and has the record synced if it has changed. */
    void record(TermEvent event) throws StoreException {
        note(event);
        if (!state.last().equals(log.lastTerm())) {
            log.setLastTerm(state.last());
            startSync.run();
        }
    }

    /** Returns the record for this member's hello. */
    LastTerm announcement() {
        return LastTermTable.announcement(
                state(), quorum.layout(), machine.members().nodeIds(), machine.elapsed());
    }

    /**
     * Returns the number that the next term must exceed. A and B begin term 7, and B's promise is lost with its power. If B
     * and C then chose 7 or less, A's old record would count as the newest. B's ring sequence is durable, however, and so
     * orders all terms that have used B's vote, even those that its pmxcfs never saw.
     */
    long termToExceed(WriteAuthority authority) {
        // A partition with lowered votes may have no node in common with a real quorum, and must not count as newer.
        long ring = authority.compareTo(WriteAuthority.FORCED) > 0 ? quorum.ringSequence() : 0;
        return Math.max(log.promised(), Math.clamp(ring, 0, HIGHEST_RING_SEQUENCE) * TERMS_PER_RING);
    }

    /** Stores the promise of the round's term. The caller decides when it is synced. */
    void promise(CommitHelloRound round, Map<Integer, Set<Integer>> storedRings) throws StoreException {
        // A current member has all commits. Another tree may have a higher version, such as one from local mode, and if
        // the record named that version, this member would later wait for a tree that it does not need.
        long version =
                isCurrentInMajority() ? Math.min(round.reach(), log.state().reach()) : round.reach();
        if (round.authority() == WriteAuthority.FORCED) {
            // The operator has given up the absent nodes, so the witness must not stop this one later.
            note(new TermEvent.Overridden());
        }
        note(
                round.isMixed()
                        ? new TermEvent.Mixed()
                        : new TermEvent.Promised(
                                round.term().number(),
                                machine.members().nodeIds(),
                                version,
                                quorum.layout(),
                                daemon,
                                round.formerMembers(),
                                storedRings,
                                Set.copyOf(round.withMinorityOnDisk()),
                                log.term().isOfMajority(),
                                round.witness(),
                                !quorum.isRingWithoutQuorum()));
        log.promise(round.term().number(), state.last());
    }

    /** Returns whether this member has been quorate ever since it began its term, which is that of a majority. */
    boolean isCurrentInMajority() {
        return log.lastTerm().standing() == LastTerm.Standing.CURRENT
                && log.term().isOfMajority();
    }

    /** Returns whether this member has lost quorum so recently that a QDevice's vote would continue its term. */
    boolean isInFailover() {
        return machine.elapsed() <= state.failoverUntil();
    }

    /** Records the verdict for the group's ring. While that is in transit, the ring is neither quorate nor without quorum. */
    void quorumChanged() throws StoreException {
        if (quorum.isRingWithoutQuorum()) {
            record(quorumLost());
        } else if (quorum.isQuorate()) {
            readRing = quorum.ringSequence();
            record(new TermEvent.Quorate(quorum.layout()));
        }
    }

    /** Records the end of the connection to corosync, whose last announcement was quorum for this ring. */
    void lostIn(RingId ring, Set<Integer> nodes) throws StoreException {
        if (ring.seq() != readRing) {
            record(new TermEvent.RingUnread(nodes));
        }
    }

    private TermEvent quorumLost() {
        long failoverUntil = machine.elapsed() + quorum.deviceTimeouts().failoverSeconds();
        return new TermEvent.QuorumLost(quorum.layout(), quorum.nodesOfRingWithoutQuorum(), failoverUntil);
    }

    /**
     * Records that the process has left the group while corosync runs. An evicted process may read its leave long after the
     * others have written with its vote, so a loss of quorum in between does not count.
     */
    void left(boolean isEvicted) throws StoreException {
        if (!isEvicted && !quorum.isQuorate()) {
            record(quorumLost());
        }
        record(new TermEvent.Left());
    }

    /** Records that the witness has shown this member to be behind its peer. */
    void outdated() throws StoreException {
        record(new TermEvent.Outdated(quorum.layout().votes().keySet()));
    }

    /** Records a new connection to corosync. */
    void connected(long daemonInstance) throws StoreException {
        daemon = daemonInstance;
        admitted();
    }

    void admitted() throws StoreException {
        record(new TermEvent.Connected(daemon));
    }
}
