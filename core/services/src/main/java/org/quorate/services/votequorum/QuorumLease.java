package org.quorate.services.votequorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.services.framework.MemberLeases;
import org.quorate.services.framework.NodeIdArrays;
import org.quorate.services.framework.ServiceMessageSender;

/**
 * Implements the holder's side of the quorum lease (docs/internals/failure-detection.md). A is cut off, and B and C
 * evict it after {@code silence_timeout}, long before A's token timeout. A would report quorum beside them until then.
 * It therefore gives up quorum as soon as the nodes from which it holds no lease could form a majority without it, and
 * they wait for that in {@link LeaseExpiryPrecondition}.
 *
 * <p>A then leaves its ring. If it stayed and the network recovered, B and C would apply a message as quorate that A's
 * clients refuse, and their replicas would differ.
 */
public final class QuorumLease {
    private record Member(int nodeId, int votes) {}

    private final MemberLeases leases;
    private final NodeVoteTable nodeVoteTable;
    private final Timers timers;
    private final ServiceMessageSender channel;
    private final VotequorumLog log;
    private final Supplier<IntStream> tieBreakers;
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
     * @param tieBreakers the nodes with any of which half of the votes may win a tie
     * @param announceLoss notifies the clients that the partition they know is no longer quorate
     */
    QuorumLease(
            MemberLeases leases,
            NodeVoteTable nodeVoteTable,
            Timers timers,
            ServiceMessageSender channel,
            VotequorumLog log,
            Supplier<IntStream> tieBreakers,
            Runnable announceLoss) {
        this.leases = leases;
        this.nodeVoteTable = nodeVoteTable;
        this.timers = timers;
        this.channel = channel;
        this.log = log;
        this.tieBreakers = tieBreakers;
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
     * Records that a ring has been synchronised, which clears an expired lease. If the lease has expired during this
     * very synchronisation, the node has yet to leave the ring, and must not report quorum in it in between.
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
        // Of five nodes, D and E are absent. C is cut off from A and B and finds them, which makes a majority after the
        // expiry of only one lease. So absent nodes count as if their leases had expired already.
        absentVotes = Math.max(0, expectedVotes - nodeVoteTable.deviceVotes - nodeVoteTable.memberVotes());
        // This node was paused at the end of a synchronisation, and the others have evicted it since. It must find that
        // out before it reports quorum, and not by a timer afterwards.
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
     * One expiry is usually not enough: when C crashes, A and B both lose its lease, and must stay quorate.
     *
     * <p>Half of the votes are enough if they have the tie breaker. Of four nodes, A is absent, and B is the tie
     * breaker. B is cut off from C and D and finds A, so these two are quorate long before C's token timeout. A
     * tie breaker that is just joining still counts as absent, but its own lease holds that half back.
     */
    private long endNanos() {
        long tieBreakerNanos =
                tieBreakers.get().mapToLong(leases::heldUntilNanos).min().orElse(Long.MAX_VALUE);
        List<Member> byEnd = new ArrayList<>(members);
        byEnd.sort(Comparator.comparingLong(member -> leases.heldUntilNanos(member.nodeId())));
        long tieNanos = members.isEmpty() || 2 * absentVotes < expectedVotes ? Long.MAX_VALUE : tieBreakerNanos;
        long votes = absentVotes;
        for (Member member : byEnd) {
            long heldNanos = leases.heldUntilNanos(member.nodeId());
            votes += member.votes();
            if (isMajority(votes)) {
                return Math.min(heldNanos, tieNanos);
            } else if (2 * votes == expectedVotes) {
                tieNanos = Math.min(tieNanos, Math.max(heldNanos, tieBreakerNanos));
            }
        }
        return tieNanos;
    }

    /**
     * Handles the agreement of all other members that these nodes are silent. They are evicted if the others are a
     * majority by their own votes, because only then does the silent side give up quorum when its leases expire. If A
     * and B have a QDevice and lose each other, neither is a majority alone, so neither gives up. An early eviction
     * would let A go on while B still reports the old quorum, so the usual timeouts apply, as with a tie breaker or
     * {@code two_node}.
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
     *
     * <p>A hears B and C, but they hardly hear A, and form a ring of their own. A would wait for their commit token,
     * and report its old quorum meanwhile. Totem asks this to find out whether it must leave instead.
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
