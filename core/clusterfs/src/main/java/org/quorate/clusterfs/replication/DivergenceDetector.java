package org.quorate.clusterfs.replication;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.tree.ConflictArchive;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.RefusedChanges;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;

/**
 * Tells in a state exchange whether a member has diverged from this one, or is merely behind or ahead. Proxmox's pmxcfs says nothing when
 * its checksum differs: it leaves, and returns with its index. That index shows a divergence in three cases:
 *
 * <ul>
 *   <li>This tree had the same version, with other entries.
 *   <li>Its version is higher, although this member has been delivered every change since the two were in sync.
 *   <li>Its version is below that of a comparison at which it was a member, so it has refused a change that was applied here.
 * </ul>
 */
final class DivergenceDetector {
    /** The number of versions whose fingerprints are kept. */
    private static final int HISTORY = 1 << 15;

    /** For so many versions after a mixed group, fingerprints are still taken, because the member that left may be that far ahead. */
    private static final int AFTERMATH = 1 << 12;

    /** The seconds after a request within which a member that differs has left, and within which it has returned. */
    private static final long LEFT_WITHIN = 5;

    private static final long RETURNED_WITHIN = 120;

    private final ReplicationStateMachine machine;
    private final Tree tree;
    private final WriteQuorum quorum;
    private final ConflictArchive archive;
    private final RefusedChanges refused = new RefusedChanges();

    /** A version and its fingerprint, at the version modulo {@link #HISTORY}. It is empty outside of mixed clusters. */
    private long[] history = {};

    private long recordUntil;

    /**
     * The members that were in sync with this one in the ring {@link #peersRing}, which it has not left since. Each has the version up to
     * which it is known to have been delivered the changes.
     */
    private final Map<CpgProcessId, Long> peers = new HashMap<>();

    private long peersRing;

    /** The version at the last comparison, and at the last one that no member has contradicted. */
    private long compared;

    private long agreed;

    /** When {@link #compared} was last moved, or an exchange ended. */
    private long comparedAt;

    /** The nodes whose trees are known to have diverged from this one, and may still replace it. */
    private final Set<Integer> rivals = new HashSet<>();

    DivergenceDetector(ReplicationStateMachine machine, TreeReplication files, ConflictArchive archive) {
        this.machine = machine;
        this.tree = files.tree();
        this.quorum = files.quorum();
        this.archive = archive;
    }

    private long version() {
        return tree.root().version();
    }

    private static int slot(long version) {
        return 2 * Math.floorMod(version, HISTORY);
    }

    private void record(boolean isMixed) {
        if (isMixed) {
            history = history.length == 0 ? new long[2 * HISTORY] : history;
            recordUntil = version() + AFTERMATH;
        }
        if (history.length > 0 && version() <= recordUntil) {
            history[slot(version())] = version();
            history[slot(version()) + 1] = tree.fingerprint();
        } else {
            tree.forgetFingerprint();
        }
    }

    void applied(Operation operation, Stamp stamp, Result result, boolean isMixed) {
        record(isMixed);
        if (isMixed && !result.isOk()) {
            refused.add(version(), operation, stamp);
        }
    }

    /** Reports that all members of a mixed group count as being in sync. */
    void inSync() {
        forgetPeersOfOtherRings();
        machine.members().all().forEach(member -> peers.putIfAbsent(member, 0L));
        record(true);
    }

    private void forgetPeersOfOtherRings() {
        // All rings without quorum have the sequence 0, and a peer can have written elsewhere between two of them.
        if (peersRing == 0 || peersRing != quorum.ringSequence()) {
            peers.clear();
            peersRing = quorum.ringSequence();
        }
    }

    void left() {
        peers.clear();
    }

    void comparisonRequested(boolean isMixed) {
        if (isMixed) {
            inSync();
        }
        // A member that differed in the last comparison is about to leave, or has left. What was refused before it is
        // needed until it returns.
        Set<Integer> present = machine.members().nodeIds();
        boolean areAllPresent = peers.keySet().stream().allMatch(peer -> present.contains(peer.nodeId()));
        if (machine.elapsed() - comparedAt >= (areAllPresent ? LEFT_WITHIN : RETURNED_WITHIN)) {
            agreed = compared;
            compared = version();
            comparedAt = machine.elapsed();
            refused.dropBefore(agreed);
            machine.members().all().forEach(member -> peers.replace(member, compared));
        }
    }

    /** Reports that this member's checksum differs from that of another. */
    void differs(CpgProcessId other) {
        rivals.add(other.nodeId());
        report(other, "");
    }

    /**
     * Judges the states of an exchange, before the leader's tree replaces any other. Commit logs explain their own differences, so an
     * unmixed group is judged only as what is left of a mixed one.
     */
    void statesCompared(List<TreeIndexComparison.Member> members, TreeIndexComparison exchange, CommitHelloRound round)
            throws StoreException {
        forgetPeersOfOtherRings();
        Set<CpgProcessId> synced = exchange.synced();
        for (TreeIndexComparison.Member member : members) {
            CpgProcessId process = member.process();
            if ((round.isMixed() || peers.containsKey(process)) && hasDiverged(member, round)) {
                if (synced.contains(process)) {
                    rivals.add(process.nodeId());
                }
                report(process, synced.contains(process) || !peers.containsKey(process) ? "" : keepRefusedChanges());
            }
        }
        if (!synced.contains(machine.self())) {
            // If the exchange is interrupted, the others are ahead for a good reason.
            peers.clear();
        } else if (!round.isMixed()) {
            // Members with commit logs apply a change at different times, so one of them can be ahead from now on.
            machine.members().all().forEach(peers::remove);
        }
    }

    private boolean hasDiverged(TreeIndexComparison.Member member, CommitHelloRound round) {
        TreeIndex index = member.index();
        if (index.version() > version()) {
            return peers.containsKey(member.process());
        }
        // Quorate's members also drop changes when they leave for other reasons, and report a difference themselves.
        if (round.lacksHelloOf(member.process()) && index.version() < peers.getOrDefault(member.process(), 0L)) {
            return true;
        }
        // A member that yields offers the version 0.
        return index.version() > 0
                && history.length > 0
                && history[slot(index.version())] == index.version()
                && history[slot(index.version()) + 1] != index.fingerprint();
    }

    private String keepRefusedChanges() throws StoreException {
        Tree theirs = refused.appliedTo(tree).orElse(null);
        String file = theirs == null ? "" : archive.keep(theirs, agreed);
        refused.dropBefore(Long.MAX_VALUE);
        return file;
    }

    private void report(CpgProcessId other, String file) {
        machine.log(
                EventData.of(EventCode.DIVERGED).withNode(other.nodeId()).withSubject(file),
                Level.WARNING,
                "the files of " + other + " have diverged from those of this node, and one side replaces the other"
                        + (file.isEmpty()
                                ? ""
                                : "; the changes that this node has refused are saved in " + file
                                        + " ('quorate fs conflicts' lists and restores them)"));
    }

    /** Returns the last version that both had, if the leader's tree is known to have diverged from this one. */
    OptionalLong commonVersionIfLosing() {
        return rivals.isEmpty() ? OptionalLong.empty() : OptionalLong.of(agreed);
    }

    /** Reports that this member has the leader's tree, either as its own or in place of it. */
    void adopted(boolean isReplaced) {
        // Proxmox's pmxcfs may learn of its quorum late, and then drops the first changes after an exchange and leaves.
        comparedAt = machine.elapsed();
        // A rival that has left during the exchange can still return and win.
        rivals.removeAll(machine.members().nodeIds());
        if (isReplaced) {
            rivals.clear();
            history = new long[0];
            refused.dropBefore(Long.MAX_VALUE);
        }
        if (isReplaced || compared == 0) {
            compared = version();
            agreed = compared;
        }
    }
}
