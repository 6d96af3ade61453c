package org.quorate.clusterfs.replication;

import static org.quorate.clusterfs.commit.LastTerm.Standing.CURRENT;
import static org.quorate.clusterfs.commit.LastTerm.Standing.EXEMPT;
import static org.quorate.clusterfs.commit.LastTerm.Standing.JOINING;
import static org.quorate.clusterfs.commit.LastTerm.Standing.LEFT_VOTE_BEHIND;
import static org.quorate.clusterfs.commit.LastTerm.Standing.LEFT_WITH_VOTE;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.base.JoinCounts;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.StaleFilesRule;

/**
 * Derives a node's record of its last term from the events that it sees. {@link StaleFilesRule} judges the records of a
 * group. Both are pure, and {@code TermModel} runs them through all orders of faults in small clusters.
 *
 * <p>The scenarios have the nodes A, B and C. A node "only votes" if its corosync runs, but its pmxcfs is not in the group.
 */
public final class LastTermTable {
    private LastTermTable() {}

    /** Returns the state after an event. */
    public static TermState next(TermState state, TermEvent event) {
        LastTerm last = state.last();
        return switch (event) {
            // A record that is still open shows that the process was killed or cut off. If its corosync has lived on, A
            // may have written with that vote, and B and C must wait for A. If corosync is new, the vote is taken to
            // have ended with the process. Otherwise B and C would wait for A after every power failure.
            case TermEvent.Connected(long daemon) ->
                ended(
                        state.suspended(false).informed(Set.of()),
                        last.daemon() == daemon ? LEFT_VOTE_BEHIND : LEFT_WITH_VOTE);
            // B and C stop pmxcfs, and A goes on writing with their votes. Then A fails, and B and C must wait for it.
            case TermEvent.Left() -> ended(state.suspended(false), LEFT_VOTE_BEHIND);
            case TermEvent.Quorate(VoteLayout layout) -> quorate(state, layout);
            // A reboots and only votes, and the corosync of C ends before C has read the join counts that would show
            // it. B keeps quorum with A's new vote. Only a ring that has shrunk is taken to have no such voter.
            case TermEvent.RingUnread(Set<Integer> ring) ->
                last.isOpen() && !hasShrunk(state, ring)
                        ? state.with(last.with(last.voters().withQuorumOn(last.members())))
                        : state;
            case TermEvent.QuorumLost lost -> quorumLost(state, lost);
            case TermEvent.Promised term -> promised(state, term);
            case TermEvent.PromiseSeen(int node, VoteLayout layout) -> {
                TermState next = state.doubting(
                        without(state.unconfirmed(), Set.of(node)), without(state.mayGoOn(), Set.of(node)));
                yield last.isOpen() ? withVoters(next, layout) : next;
            }
            // If quorum was lost during the exchange, others may have written since, so the tree makes nobody current.
            case TermEvent.Adopted term -> last.isOpen() ? state.with(adopted(last, term)) : state;
            case TermEvent.PeerHeldBack() -> state.with(last.with(last.witness().withPeerHeldBack(true)));
            // This is stored, so that the node goes on waiting if qnetd loses its record.
            case TermEvent.Outdated(Set<Integer> nodes) ->
                state.with(last.withMembers(nodes).with(LEFT_VOTE_BEHIND));
            // Proxmox's pmxcfs writes without terms. A record from before would make this node wait for the wrong
            // nodes.
            case TermEvent.Mixed() -> state.overridden(false).suspended(false).with(LastTerm.NONE);
            case TermEvent.Overridden() -> state.overridden(true);
            case TermEvent.Goodbye(int node) -> state.informed(union(state.informed(), Set.of(node)));
            // B stops cleanly, returns, and is then killed. Its first goodbye says nothing about its disk now.
            case TermEvent.Alive(int node) -> state.informed(without(state.informed(), Set.of(node)));
        };
    }

    /**
     * Ends the membership. The first reason stays, because it tells who could go on in the term. An override lapses: the
     * operator gave up what the absent nodes had then, and not what they write after this node has lost quorum again.
     */
    private static TermState ended(TermState state, LastTerm.Standing standing) {
        LastTerm last = state.last();
        return state.overridden(false).with(last.isOpen() ? last.with(standing) : last);
    }

    /** A new witness knows nothing of earlier terms, so it counts only for a node that has the files of those. */
    private static LastTerm adopted(LastTerm last, TermEvent.Adopted term) {
        LastTerm next = last.adoptedAt(term.version());
        return last.members().size() > 1 ? next.with(new LastTerm.Witness(term.witness(), last.number())) : next;
    }

    /**
     * A wrong witness is dropped with the promise already, because a peer without a witness may adopt the term first, and go
     * on without telling qnetd. After an override, what qnetd has recorded must no longer hold this node back.
     */
    private static LastTerm.Witness witnessIn(TermState state, TermEvent.Promised term) {
        LastTerm.Witness kept = state.last().witness();
        LastTerm.Witness former = term.members().size() > 1 ? kept.withPeerHeldBack(false) : kept;
        return state.isOverridden()
                ? LastTerm.Witness.NONE
                : former.id() == term.witness() ? former : new LastTerm.Witness(0, former.sharedTerm());
    }

    private static TermState quorate(TermState before, VoteLayout layout) {
        LastTerm last = before.last();
        TermState state = before.with(layout.joins())
                .suspended(before.isSuspended() && before.joins().equals(layout.joins()));
        if (mayHaveMissedQuorumLoss(before, layout) || mayHaveBeenOvertaken(before, layout)) {
            return ended(state, LEFT_WITH_VOTE);
        }
        // A reboots and only votes, and C is cut off before it has begun a term with B. B keeps quorum with A's new
        // vote. The records of A and C both say that their votes left with them, so C's must also say that B may have
        // gone on.
        if (last.isOpen() && hasMemberRejoined(before, layout)) {
            state = state.doubting(state.unconfirmed(), last.members());
        }
        // A and B are the members, and C begins to vote. If B now fails, A keeps quorum with C, so B's record must show
        // C. A suspended term has only lost quorum to a reload, such as the removal of a node. The votes from before
        // that reload would make a later majority wait although nobody can have gone on.
        return last.isOpen() || state.isSuspended() ? withVoters(state, layout) : state;
    }

    private static boolean hasMemberRejoined(TermState state, VoteLayout layout) {
        return !state.joins().equals(JoinCounts.NONE)
                && !Collections.disjoint(state.last().members(), layout.joins().joinedSince(state.joins()));
    }

    private static boolean hasShrunk(TermState state, Set<Integer> ring) {
        Set<Integer> before = state.joins().byNode().keySet();
        return before.size() > ring.size() && before.containsAll(ring);
    }

    private static TermState withVoters(TermState state, VoteLayout layout) {
        return state.with(state.last().with(layout.voters().withQuorumOn(state.mayGoOn())));
    }

    /**
     * Returns whether others may have had quorum without this node, although it has not seen a ring without quorum. The
     * corosync of A is paused, B writes with the vote of C, and then B fails. A resumes, and goes straight from the ring
     * of all three to a ring with C. Only C's join count shows that C has been elsewhere.
     *
     * <p>If the nodes that stayed are a majority, or if no node that can write has left, nobody has written elsewhere.
     */
    private static boolean mayHaveMissedQuorumLoss(TermState state, VoteLayout layout) {
        Set<Integer> stayed = layout.joins().stayedSince(state.joins());
        Set<Integer> left = without(state.joins().byNode().keySet(), stayed);
        return !layout.joins().joinedSince(state.joins()).isEmpty()
                && !layout.isMajority(stayed)
                && !Collections.disjoint(
                        left, union(state.last().members(), state.last().uninformed()));
    }

    /**
     * Returns whether the witness may have let a returning member write. B is alone, and is paused before it has begun a term.
     * A boots and writes. When they meet, B has seen no break, but its files must not count as current.
     */
    private static boolean mayHaveBeenOvertaken(TermState state, VoteLayout layout) {
        return state.last().witness().id() != 0 && hasMemberRejoined(state, layout);
    }

    private static TermState quorumLost(TermState state, TermEvent.QuorumLost lost) {
        LastTerm last = state.last();
        if (!last.isOpen()) {
            return state.overridden(false);
        }
        // Two of four nodes are left, and the QDevice on A hangs. B counts its own QDevice's vote, and goes on writing
        // in the same ring. A must record that B alone may have kept quorum, or A and the other two would write without
        // B.
        LastTerm.Voters voters = mayOthersHaveQuorum(last, lost.layout(), lost.ring())
                ? last.voters().withQuorumOn(common(lost.ring(), last.members()))
                : last.voters();
        // Only a member that had the tree may go on when the QDevice's vote arrives.
        long failoverUntil = last.standing() == CURRENT ? lost.failoverUntil() : state.failoverUntil();
        return ended(state.suspended(true).failoverUntil(failoverUntil).with(last.with(voters)), LEFT_WITH_VOTE);
    }

    /** Each node counts a QDevice's vote by itself, so others may have quorum in a ring in which this node has none. */
    private static boolean mayOthersHaveQuorum(LastTerm last, VoteLayout layout, Set<Integer> ring) {
        return layout.votesOf(ring) >= last.voters().needed();
    }

    private static TermState promised(TermState state, TermEvent.Promised term) {
        LastTerm last = state.last();
        if (!term.isQuorate()
                && !mayOthersHaveQuorum(last, term.layout(), term.layout().ring())) {
            // B leaves the group, A sends its hello, and quorum ends before the hello returns. This term can commit
            // nothing. If A recorded it, A would count as the last member, and would later write without B, which may
            // have written with C in the meantime.
            return state;
        }
        Set<Integer> gone = without(last.members(), term.members());
        Set<Integer> informed = state.informed();
        Set<Integer> uninformed = without(term.formerMembers(), informed);
        if (!gone.isEmpty() && last.standing() == CURRENT && term.wasOfMajority() && knowOfQuorum(gone, term)) {
            // C only ever votes, and B fails. B's disk shows that A and C could go on, so B waits for A, and so does
            // every majority without A. C's disk does not matter, and fsync need not wait for it.
            uninformed = common(uninformed, gone);
        } else if (!Collections.disjoint(gone, uninformed)) {
            // C stopped cleanly, and later B fails. B's record is newer than C's, so a group of the two ignores C's
            // record, and C's goodbye protects nothing any more.
            informed = Set.of();
            uninformed = union(uninformed, without(term.layout().votes().keySet(), term.members()));
        }
        // A member that lacks the tree is not current yet. If the others fail now, it must wait for one of them.
        LastTerm.Standing standing =
                !term.isQuorate() ? LEFT_WITH_VOTE : last.standing() == CURRENT ? CURRENT : JOINING;
        LastTerm next = new LastTerm(
                term.number(),
                term.members(),
                term.version(),
                term.layout().voters(),
                uninformed,
                term.daemon(),
                standing,
                witnessIn(state, term));
        TermState promised = TermState.of(next).with(state.joins()).informed(informed);
        if (!term.isQuorate()) {
            // Two of four nodes are left, and only A counts the QDevice's vote. A goes on with the vote of B, whose
            // record must say so, or B and the other two would write without A.
            return withVoters(promised.doubting(Set.of(), term.members()), term.layout());
        }
        // A writes alone, and B and C join it. They promise, but A fails before it has. A still takes itself for the
        // last member, so B and C must not write without it, although they are a majority.
        return standing == CURRENT || term.members().size() == 1
                ? promised
                : withVoters(promised.doubting(term.members(), term.ofMinority()), term.layout());
    }

    /** Returns whether the disk of each of these nodes shows that the ring can be quorate without all of them. */
    private static boolean knowOfQuorum(Set<Integer> gone, TermEvent.Promised term) {
        return gone.stream()
                .map(node -> without(term.storedRings().getOrDefault(node, Set.of()), gone))
                .allMatch(rest -> !rest.isEmpty() && term.layout().mayBeQuorate(rest));
    }

    /**
     * Returns the record for a member's hello.
     *
     * @param members the nodes of the group's members
     * @param now the second on the process's clock
     */
    public static LastTerm announcement(TermState state, VoteLayout layout, Set<Integer> members, long now) {
        LastTerm last = state.last().among(layout.votes().keySet());
        // A and B lose each other, and A is without quorum until qnetd has chosen it. A must not wait for B, which is
        // dead or has no quorum. After the window, B may have had the vote in between.
        boolean isFailover = layout.hasDevice() && now <= state.failoverUntil();
        // With two_node, a node that starts alone has quorum only if the operator has dispensed with the other one.
        boolean isAloneOfTwo = layout.isTwoNode() && members.containsAll(layout.ring());
        // If A left its vote behind, B went on writing for certain, and neither reason holds.
        boolean isCutOff = last.standing() == LEFT_WITH_VOTE
                && without(layout.ring(), members).stream().allMatch(node -> isKnownBystander(node, last, layout));
        if (state.isOverridden() || (isCutOff && (isFailover || isAloneOfTwo))) {
            return last.with(EXEMPT).with(state.isOverridden() ? LastTerm.Witness.NONE : last.witness());
        }
        // After a power failure, A and B send their hellos, but only B gets both and promises. If B went on alone with
        // C's vote, A and C would know nothing of it, and would write as a majority. So B must not count on the term
        // while a member is absent whose promise it has not seen.
        boolean isUnconfirmed = last.standing() == JOINING && !members.containsAll(state.unconfirmed());
        return isUnconfirmed ? last.with(LEFT_WITH_VOTE) : last;
    }

    /**
     * Returns whether a node that only votes is harmless. A member of the last term is not, because it may have newer
     * files. Nor is a new voter: the absent members' records lack its vote, so they would not wait for this node in turn.
     */
    private static boolean isKnownBystander(int node, LastTerm last, VoteLayout layout) {
        return !last.members().contains(node) && (last.voters().includes(node) || layout.votesOf(Set.of(node)) == 0);
    }

    private static Set<Integer> union(Set<Integer> one, Set<Integer> other) {
        return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
    }

    private static Set<Integer> common(Set<Integer> one, Set<Integer> other) {
        return one.stream().filter(other::contains).collect(Collectors.toSet());
    }

    private static Set<Integer> without(Set<Integer> nodes, Set<Integer> removed) {
        return nodes.stream().filter(node -> !removed.contains(node)).collect(Collectors.toSet());
    }
}
