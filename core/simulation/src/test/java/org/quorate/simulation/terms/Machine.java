package org.quorate.simulation.terms;

import org.jspecify.annotations.Nullable;

/** The state of one node in the model. A step changes a copy. */
final class Machine {
    /** What the process knows, or what the file holds while no process runs. */
    Knowledge knows;

    /** What a power loss would leave of the record; null if the disk is up to date. */
    @Nullable
    Knowledge lateDisk;

    /** The nodes of the ring that corosync has last entered; none if it does not run. */
    int ring;

    /** Those of them that are still in that ring. If any is missing, the ring is broken, or this corosync is paused. */
    int peers;

    /** The nodes that have joined since the process last saw a quorate ring. */
    int joined;

    /** The number above which the ring's terms begin, as the ring's sequence gives it. */
    int ringBase;

    /** The term that the witness has as missed by this node, and the one on the witness's disk. */
    int missed;

    int missedOnDisk;

    /** Whether the peer may have taken up this process's offer of a witness. */
    boolean isOfferOpen;

    boolean isQuorate;
    boolean isForced;
    boolean runsPmxcfs;
    boolean hasAdopted;
    boolean isTermOfMajority;
    boolean hasChange;
    boolean isChangeOnLateDisk;
    boolean isTermOnLateDiskOfMajority;

    // The rest is history, which the product cannot see. It tells which documented cause applies, and which wait is
    // needless.

    /** The members of a group that has been able to write in a ring without this node. */
    int writersElsewhere;

    /** The nodes that have joined the ring while no process could put that on the disk. */
    int joinedOffDisk;

    /** The nodes that voted beside this one when it failed, and that its disk did not show. */
    int unrecordedVoters;

    /** What this node's record, or that of a node with which it has begun a term, has failed to show; null if nothing. */
    @Nullable
    LossCause unrecorded;

    /** Whether the peer has gone on alone, and the witness has lost that or was not agreed on. */
    boolean isUnwitnessed;

    boolean hasLentVote;
    boolean hasCommitted;
    boolean isUnbroken;
    boolean wasLastRunning;

    Machine(Knowledge knows) {
        this.knows = knows;
    }

    Machine copy() {
        Machine copy = new Machine(knows);
        copy.lateDisk = lateDisk;
        copy.ring = ring;
        copy.peers = peers;
        copy.joined = joined;
        copy.ringBase = ringBase;
        copy.missed = missed;
        copy.missedOnDisk = missedOnDisk;
        copy.isOfferOpen = isOfferOpen;
        copy.isUnwitnessed = isUnwitnessed;
        copy.isQuorate = isQuorate;
        copy.isForced = isForced;
        copy.runsPmxcfs = runsPmxcfs;
        copy.hasAdopted = hasAdopted;
        copy.isTermOfMajority = isTermOfMajority;
        copy.hasChange = hasChange;
        copy.isChangeOnLateDisk = isChangeOnLateDisk;
        copy.isTermOnLateDiskOfMajority = isTermOnLateDiskOfMajority;
        copy.writersElsewhere = writersElsewhere;
        copy.joinedOffDisk = joinedOffDisk;
        copy.unrecordedVoters = unrecordedVoters;
        copy.unrecorded = unrecorded;
        copy.hasLentVote = hasLentVote;
        copy.hasCommitted = hasCommitted;
        copy.isUnbroken = isUnbroken;
        copy.wasLastRunning = wasLastRunning;
        return copy;
    }

    /** Returns the state after each node n has got the number {@code names[n]}. */
    Machine renamed(int[] names) {
        Machine copy = copy();
        copy.knows = knows.renamed(names);
        copy.lateDisk = lateDisk == null ? null : lateDisk.renamed(names);
        copy.ring = Cluster.renamed(ring, names);
        copy.peers = Cluster.renamed(peers, names);
        copy.joined = Cluster.renamed(joined, names);
        copy.writersElsewhere = Cluster.renamed(writersElsewhere, names);
        copy.joinedOffDisk = Cluster.renamed(joinedOffDisk, names);
        copy.unrecordedVoters = Cluster.renamed(unrecordedVoters, names);
        return copy;
    }

    record Key(int knows, int lateDisk, @Nullable LossCause unrecorded, long rest) {}

    /** Returns a value that is equal for equal states. */
    Key key() {
        long rest = (ringBase * 32L + missed) * 32 + missedOnDisk;
        for (int nodes : new int[] {ring, peers, joined, writersElsewhere, joinedOffDisk, unrecordedVoters}) {
            rest = rest << 4 | nodes;
        }
        for (boolean flag : new boolean[] {
            isQuorate,
            isOfferOpen,
            isUnwitnessed,
            isForced,
            runsPmxcfs,
            hasAdopted,
            isTermOfMajority,
            hasChange,
            isChangeOnLateDisk,
            isTermOnLateDiskOfMajority,
            hasLentVote,
            hasCommitted,
            isUnbroken,
            wasLastRunning
        }) {
            rest = rest << 1 | (flag ? 1 : 0);
        }
        // The multiplication is a bijection that spreads the bits for the hash table.
        return new Key(knows.id, lateDisk == null ? -1 : lateDisk.id, unrecorded, rest * 0x9E3779B97F4A7C15L);
    }

    boolean isInIntactRing() {
        return ring != 0 && peers == ring;
    }

    Knowledge onDisk() {
        return lateDisk == null ? knows : lateDisk;
    }

    @Override
    public String toString() {
        return knows
                + (missed == 0 ? "" : ", has missed term " + missed)
                + (hasChange ? ", has the change" : "")
                + (lateDisk == null ? "" : "; on disk: " + lateDisk);
    }
}
