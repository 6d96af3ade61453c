package org.quorate.services.votequorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.services.framework.MemberLeases;
import org.quorate.services.framework.NodeIdArrays;
import org.quorate.services.framework.ServiceMessageSender;

/**
 * Implements the holder's side of the quorum lease (docs/internals/failure-detection.md): a node gives up quorum as soon as the
 * nodes from which it holds no lease could form a majority without it. It then leaves its ring. Clients rely on all
 * members of a ring having the same quorum state at each message, so a node must not lose quorum alone and stay.
 */
public final class QuorumLease {
    private record Member(int nodeId, int votes) {}

    private final MemberLeases leases;
    private final NodeVoteTable nodeVoteTable;
    private final Timers timers;
    private final ServiceMessageSender channel;
    private final VotequorumLog log;
    private final Runnable announceLoss;
    private final Timer expiry;
    private final Timer isolation;

    // These fields describe the quorate partition that was last reported to clients. There are no members if there is
    // none.
    private List<Member> members = List.of();
    private long expectedVotes;
    private long absentVotes;

    private boolean hasExpired;
    private boolean isAwaitingGrants;

    /**
     * Creates the lease.
     *
     * @param announceLoss notifies the clients that the partition they know is no longer quorate
     */
    QuorumLease(
            MemberLeases leases,
            NodeVoteTable nodeVoteTable,
            Timers timers,
            ServiceMessageSender channel,
            VotequorumLog log,
            Runnable announceLoss) {
        this.leases = leases;
        this.nodeVoteTable = nodeVoteTable;
        this.timers = timers;
        this.channel = channel;
        this.log = log;
        this.announceLoss = announceLoss;
        this.expiry = timers.create("quorum lease", this::review);
        this.isolation = timers.create("leave after the quorum lease", leases::isolate);
    }

    /** Returns whether this node must report no quorum, regardless of the votes. */
    boolean hasExpired() {
        return hasExpired;
    }

    /** Requests leases from the members, when a synchronisation reaches votequorum. */
    void renew() {
        leases.renew();
    }

    /**
     * Returns whether that synchronisation must wait for grants, so that the lease does not expire as soon as the ring
     * is in service.
     */
    boolean awaitsGrants() {
        isAwaitingGrants = leases.isGrantPending();
        return isAwaitingGrants;
    }

    /**
     * Records that a ring has been synchronised. An expired lease is cleared if this node has been in a single-node
     * ring since.
     */
    void onNewRing() {
        hasExpired &= isolation.isArmed();
    }

    /** Records a quorum decision before it is reported to clients. {@link #hasExpired} may be true afterwards. */
    void cover(int[] partition, boolean isQuorate) {
        List<Member> voters = new ArrayList<>();
        for (NodeVotes nodeVotes : nodeVoteTable.voters()) {
            if (isQuorate && !hasExpired && NodeIdArrays.contains(partition, nodeVotes.nodeId)) {
                voters.add(new Member(nodeVotes.nodeId, nodeVotes.votes));
            }
        }
        members = voters;
        expectedVotes = nodeVoteTable.expectedVotesWithDevice();
        absentVotes = Math.max(0, expectedVotes - nodeVoteTable.deviceVotes - nodeVoteTable.memberVotes());
        boolean _ = expiresNow();
    }

    /** Checks the leases again, because they have changed or time has passed. */
    public void review() {
        if (isAwaitingGrants && !awaitsGrants()) {
            channel.requestToken();
        }
        if (expiresNow()) {
            announceLoss.run();
        }
    }

    private boolean expiresNow() {
        long endNanos = endNanos();
        if (endNanos == Long.MAX_VALUE) {
            expiry.cancel();
            return false;
        }
        if (endNanos > timers.nowNanos()) {
            expiry.start(endNanos - timers.nowNanos());
            return false;
        }
        log.log(
                Level.WARNING,
                "The quorum lease has expired (totem.silence_timeout): a majority of the nodes may evict this node. It gives up quorum"
                        + " and leaves the ring.");
        hasExpired = true;
        members = List.of();
        expiry.cancel();
        isolation.start(0);
        return true;
    }

    /**
     * Returns the earliest time at which the absent nodes and the members whose leases have expired form a majority.
     */
    private long endNanos() {
        List<Member> byEnd = new ArrayList<>(members);
        byEnd.sort(Comparator.comparingLong(member -> leases.heldUntilNanos(member.nodeId())));
        long votes = absentVotes;
        for (Member member : byEnd) {
            votes += member.votes();
            if (isMajority(votes)) {
                return leases.heldUntilNanos(member.nodeId());
            }
        }
        return Long.MAX_VALUE;
    }

    /**
     * Handles the agreement of all other members that these nodes are silent. They are evicted if the others are a
     * majority by their own votes, because only then has the silent nodes' lease expired. If a quorum device, a tie
     * breaker or {@code two_node} must decide, the usual timeouts apply.
     */
    public void onSilenceAgreed(int[] silent) {
        long remainingVotes = 0;
        for (Member member : members) {
            boolean remains =
                    nodeVoteTable.isMember(member.nodeId()) && !NodeIdArrays.contains(silent, member.nodeId());
            remainingVotes += remains ? member.votes() : 0;
        }
        if (isMajority(remainingVotes)) {
            leases.evict(silent);
        }
    }

    /**
     * Returns whether the partition last reported to clients was quorate, and these nodes have no majority, even with
     * the quorum device. A node that has never been a member counts as one vote.
     */
    public boolean wouldLoseMajority(int[] remaining) {
        long votes = nodeVoteTable.deviceVotes;
        for (int nodeId : remaining) {
            NodeVotes nodeVotes = nodeVoteTable.find(nodeId);
            votes += nodeVotes == null ? 1 : nodeVotes.votes;
        }
        return !members.isEmpty() && !isMajority(votes);
    }

    private boolean isMajority(long votes) {
        return 2 * votes > expectedVotes;
    }

    /** Stops the lease, because the service is unloaded and no longer has clients. */
    void stop() {
        members = List.of();
        expiry.cancel();
    }
}
