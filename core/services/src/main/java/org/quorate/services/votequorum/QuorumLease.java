package org.quorate.services.votequorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.services.framework.MemberLeases;
import org.quorate.services.framework.NodeLists;
import org.quorate.services.framework.ServiceChannel;

/**
 * The holder's half of the quorum lease (docs/operating/failures.md): a node gives up quorum as soon as the nodes from which it holds no lease could form
 * a majority without it. It then leaves its ring. Clients rely on all members of a ring having the same verdict at each message, so a node must
 * not lose quorum alone and stay.
 */
public final class QuorumLease {
    private record Member(int nodeId, int votes) {}

    private final MemberLeases leases;
    private final Electorate electorate;
    private final Timers timers;
    private final ServiceChannel channel;
    private final VoteLog log;
    private final Runnable announceLoss;
    private final Timer expiry;
    private final Timer isolation;

    // The quorate partition that clients were last told of; no members if there is none.
    private List<Member> members = List.of();
    private long expectedVotes;
    private long absentVotes;

    private boolean hasExpired;
    private boolean isAwaitingGrants;

    /** @param announceLoss tells the clients that the partition they know of is not quorate any more */
    QuorumLease(
            MemberLeases leases,
            Electorate electorate,
            Timers timers,
            ServiceChannel channel,
            VoteLog log,
            Runnable announceLoss) {
        this.leases = leases;
        this.electorate = electorate;
        this.timers = timers;
        this.channel = channel;
        this.log = log;
        this.announceLoss = announceLoss;
        this.expiry = timers.create("quorum lease", this::review);
        this.isolation = timers.create("leave after the quorum lease", leases::isolate);
    }

    /** Whether this node must report no quorum, whatever the votes say. */
    boolean hasExpired() {
        return hasExpired;
    }

    /** A synchronisation has come to the votes. */
    void renew() {
        leases.renew();
    }

    /** Whether that synchronisation must wait, so that the lease does not expire as soon as the ring is in service. */
    boolean awaitsGrants() {
        isAwaitingGrants = leases.isGrantPending();
        return isAwaitingGrants;
    }

    /** A ring is synchronised. An expired lease is forgotten if this node has been in a ring of its own since. */
    void onNewRing() {
        hasExpired &= isolation.isArmed();
    }

    /** Takes note of a verdict before clients are told of it; {@link #hasExpired} may be true afterwards. */
    void cover(int[] partition, boolean isQuorate) {
        List<Member> voters = new ArrayList<>();
        for (Voter voter : electorate.voters()) {
            if (isQuorate && !hasExpired && NodeLists.contains(partition, voter.nodeId)) {
                voters.add(new Member(voter.nodeId, voter.votes));
            }
        }
        members = voters;
        expectedVotes = electorate.expectedVotesWithDevice();
        absentVotes = Math.max(0, expectedVotes - electorate.deviceVotes - electorate.memberVotes());
        boolean _ = expiresNow();
    }

    /** Looks at the leases again, because they have changed or time has passed. */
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

    /** The first time at which absent nodes and members whose leases have ended are a majority. */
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
     * All other members agree that these are silent. They are evicted if the others are a majority by their own votes, because only then has the
     * lease of the silent ones expired. Where a quorum device, a tie breaker or {@code two_node} must decide, the timeouts apply.
     */
    public void onSilenceAgreed(int[] silent) {
        long remainingVotes = 0;
        for (Member member : members) {
            boolean remains = electorate.isMember(member.nodeId()) && !NodeLists.contains(silent, member.nodeId());
            remainingVotes += remains ? member.votes() : 0;
        }
        if (isMajority(remainingVotes)) {
            leases.evict(silent);
        }
    }

    /**
     * Returns whether clients were last told of a quorate partition, and these nodes have no majority, even with the quorum device. A node that
     * has never been a member counts as one vote.
     */
    public boolean wouldLoseMajority(int[] remaining) {
        long votes = electorate.deviceVotes;
        for (int nodeId : remaining) {
            Voter voter = electorate.find(nodeId);
            votes += voter == null ? 1 : voter.votes;
        }
        return !members.isEmpty() && !isMajority(votes);
    }

    private boolean isMajority(long votes) {
        return 2 * votes > expectedVotes;
    }

    /** The service is unloaded, and has no clients any more. */
    void stop() {
        members = List.of();
        expiry.cancel();
    }
}
