package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.base.RingId;
import org.quorate.base.VotequorumFlag;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/** What one machine has stored, lost and missed. {@link SingleHistory} decides from it whether a loss is documented. */
final class ReplicaHistory {
    /** The documented 60 s, plus the time by which a process may hear late of the loss of quorum. */
    private static final long DEVICE_VOTES_WITHIN_NANOS = 63_000_000_000L;

    /** What a power loss has left on the disk. */
    private record PowerLoss(long atNanos, TreeRevision tree, Set<Long> pending) {}

    /** When each change was first in the commit log, by its hash. */
    private final Map<Long, Long> loggedNanos = new HashMap<>();

    private final List<PowerLoss> powerLosses = new ArrayList<>();
    private final Set<StaleWriteCause> causes = EnumSet.noneOf(StaleWriteCause.class);
    private boolean hasStoppedCleanly;
    private boolean hasLentVote;

    /** When a power loss erased the record of a recovery of this tree; negative if none has. */
    private long lineageLostNanos = -1;

    /** The nodes that have made changes in rings without this machine. */
    private final Set<Integer> writersElsewhere = new HashSet<>();

    /** The nodes that voted beside this machine when its cluster daemon ended, and of which its disk knew nothing. */
    private final Set<Integer> unrecordedVoters = new HashSet<>();

    /** The members of the terms in the commit log, by term number. */
    private final NavigableMap<Long, Set<Integer>> terms = new TreeMap<>();

    /** Those of the terms that this machine has begun without a majority. */
    private final NavigableMap<Long, Set<Integer>> minorities = new TreeMap<>();

    /** The nodes that had joined this machine's minority, in terms that a power loss has erased. */
    private final Set<Integer> forgottenJoiners = new HashSet<>();

    private final Set<Integer> membersSinceLastChange = new HashSet<>();
    private List<Integer> engineRing = List.of();
    private RingId ring = RingId.NONE;
    private boolean isQuorate;
    private long deviceVotesUntilNanos = -1;

    /** Returns the hashes of the changes that are pending in a log. */
    static Set<Long> pendingIn(CommitLog log) {
        Set<Long> hashes = new HashSet<>();
        for (long position = log.applied() + 1; position <= log.end(); position++) {
            hashes.add(log.hashAt(position));
        }
        return hashes;
    }

    void logged(long hash, long nowNanos) {
        if (loggedNanos.putIfAbsent(hash, nowNanos) == null) {
            membersSinceLastChange.clear();
        }
    }

    /** Records the last term of the commit log. */
    void noteTerm(CommitLog log) {
        LastTerm term = log.lastTerm();
        if (term.number() == log.term().number() && !log.term().isOfMajority()) {
            minorities.put(term.number(), term.members());
        }
        if (terms.put(term.number(), term.members()) == null) {
            membersSinceLastChange.addAll(term.members());
        }
    }

    /** Returns the members of the terms that this machine has promised since it last logged a change. */
    Set<Integer> membersSinceLastChange() {
        return Collections.unmodifiableSet(membersSinceLastChange);
    }

    boolean hasLogged(long hash) {
        return loggedNanos.containsKey(hash);
    }

    void powerLost(long nowNanos, TreeRevision tree, CommitLog before, CommitLog log) {
        if (hasLostLineage()
                || !before.state()
                        .lineage()
                        .recoveries()
                        .equals(log.state().lineage().recoveries())) {
            lineageLostNanos = nowNanos;
        }
        powerLosses.add(new PowerLoss(nowNanos, tree, pendingIn(log)));
        noteTerm(before);
        Map<Long, Set<Integer>> erased = terms.tailMap(log.lastTerm().number(), false);
        if (hasLentVote && !erased.isEmpty()) {
            add(StaleWriteCause.UNRECORDED_DEPARTURE);
        }
        Map.Entry<Long, Set<Integer>> minority =
                minorities.ceilingEntry(log.lastTerm().number());
        if (minority != null) {
            terms.tailMap(minority.getKey()).values().forEach(forgottenJoiners::addAll);
            forgottenJoiners.removeAll(minority.getValue());
        }
        minorities.keySet().removeAll(erased.keySet());
        erased.clear();
    }

    /** Returns whether the machine has forgotten a join, and no node in the group can remind it. */
    boolean hasForgottenJoin(Set<Integer> group) {
        return !forgottenJoiners.isEmpty() && Collections.disjoint(forgottenJoiners, group);
    }

    /** Returns whether a power loss up to this time has taken a change from both the tree and the commit log. */
    boolean hasForgotten(TreeRevision change, long hash, long byNanos) {
        return powerLosses.stream()
                .filter(loss -> loss.atNanos() >= loggedNanos.getOrDefault(hash, 0L) && loss.atNanos() <= byNanos)
                .anyMatch(loss ->
                        !loss.tree().comesFrom(change) && !loss.pending().contains(hash));
    }

    /** Records a takeover, because a tree is copied together with what is known of its lineage. */
    void tookTreeOf(ReplicaHistory source) {
        lineageLostNanos = Math.max(lineageLostNanos, source.lineageLostNanos);
    }

    /** Records that the machine has given up its last changes, because a power loss has erased their lineage. */
    void gaveUpTail(TreeRevision rest) {
        // The leader may log new changes before this machine has its tree, so the time of the power loss counts.
        powerLosses.add(new PowerLoss(lineageLostNanos, rest, Set.of()));
    }

    /** Returns whether a power loss has erased the record of a recovery since all last stored a change together. */
    boolean hasLostLineage() {
        return lineageLostNanos >= 0;
    }

    /** Returns the causes that have arisen since all machines last stored a change together. */
    Set<StaleWriteCause> causes() {
        return Collections.unmodifiableSet(causes);
    }

    void add(StaleWriteCause cause) {
        causes.add(cause);
    }

    void allHaveCaughtUp() {
        causes.clear();
        hasLentVote = false;
        lineageLostNanos = -1;
        writersElsewhere.clear();
        unrecordedVoters.clear();
        forgottenJoiners.clear();
    }

    void setStoppedCleanly(boolean isClean) {
        hasStoppedCleanly = isClean;
    }

    /** Records that a group without this machine has made a change, in a ring with or without it. */
    void missedChange(Set<Integer> group, List<Integer> ringNodes, boolean isInRing) {
        if (isInRing) {
            hasLentVote |= !hasStoppedCleanly;
            return;
        }
        writersElsewhere.addAll(group);
        if (ringNodes.stream().anyMatch(node -> unrecordedVoters.contains(node) && !group.contains(node))) {
            add(StaleWriteCause.UNRECORDED_VOTER);
        }
    }

    /** Records the nodes of the cluster daemon's ring, of which the process may never hear. */
    void engineEnteredRing(List<Integer> nodes) {
        engineRing = nodes;
    }

    void processEnded() {
        isQuorate = false;
        deviceVotesUntilNanos = -1;
    }

    /** Records the end of the cluster daemon, and the commit log that the next process will find. */
    void engineEnded(CommitLog log) {
        isQuorate = false;
        if (log.lastTerm().isOpen()) {
            engineRing.stream()
                    .filter(node -> !log.lastTerm().voters().includes(node))
                    .forEach(unrecordedVoters::add);
            if (hasLentVote) {
                add(StaleWriteCause.UNRECORDED_DEPARTURE);
            }
        }
    }

    /** Records what the process has been told of its ring. */
    void quorumHeard(
            long nowNanos,
            boolean quorate,
            RingId heard,
            List<Integer> ringNodes,
            VotequorumInfo votes,
            int configuredVotes,
            boolean isWitnessed) {
        if (isQuorate && !quorate) {
            deviceVotesUntilNanos = nowNanos + DEVICE_VOTES_WITHIN_NANOS;
        }
        boolean sawNoBreak =
                isQuorate ? !heard.equals(ring) : votes.qdeviceVotes() > 0 && nowNanos <= deviceVotesUntilNanos;
        boolean hasCastingVote = votes.qdeviceVotes() > 0
                || votes.has(VotequorumFlag.TWO_NODE)
                || votes.has(VotequorumFlag.AUTO_TIE_BREAKER);
        if (quorate && sawNoBreak && !ringNodes.containsAll(writersElsewhere) && hasCastingVote && !isWitnessed) {
            add(StaleWriteCause.MOVED_VOTE);
        }
        if (quorate && !isQuorate && !sawNoBreak) {
            writersElsewhere.clear();
        }
        ring = heard;
        if (quorate && ringNodes.size() == 1 && votes.has(VotequorumFlag.TWO_NODE)) {
            add(StaleWriteCause.TWO_NODE);
        }
        int allVotes = configuredVotes + votes.qdeviceVotes();
        if (quorate && votes.highestExpected() < allVotes && 2 * votes.totalVotes() <= allVotes) {
            add(StaleWriteCause.LOWERED_VOTES);
        }
        isQuorate = quorate;
    }
}
