package org.quorate.clusterfs.commit;

import org.quorate.base.WitnessRecord;

/**
 * Judges qnetd's record for one of two nodes that is alone (docs/internals/witness.md). Only terms of both nodes are
 * compared with it, because the numbers that two partitions choose say nothing about their order.
 */
public final class WitnessRule {
    private WitnessRule() {}

    /**
     * Returns whether the peer has gone on alone since the two were last together. A is paused, B writes and fails, and A
     * continues without having seen a break. Any record can prove that, whether or not the node trusts it.
     */
    public static boolean isOutdated(LastTerm last, WitnessRecord record) {
        return last.witness().sharedTerm() != 0
                && record.missedHere() > last.witness().sharedTerm();
    }

    /**
     * Returns whether only the agreed record can tell that this node was the last one running. A goes on with B's vote while qnetd is
     * down, and both lose power. qnetd vouches for B, which writes, and then loses its disk. A must not write when it boots.
     */
    public static boolean needsRecord(LastTerm last) {
        return last.witness().id() != 0
                && !last.witness().isPeerHeldBack()
                && last.members().size() == 1
                && !last.isOpen()
                && last.standing() != LastTerm.Standing.EXEMPT;
    }

    /** Returns whether the node must wait although the stale-files rule may let it go on. */
    public static boolean refuses(LastTerm last, WitnessRecord record) {
        return isOutdated(last, record)
                || (needsRecord(last) && record.id() != last.witness().id());
    }

    /**
     * Returns whether the node may go on even if it has been off.
     *
     * @param version the version that its tree reaches with the pending changes, unsigned
     */
    public static boolean vouchesFor(LastTerm last, long version, WitnessRecord record) {
        // A qnetd that has lost its disk has another ID. Its empty record does not mean that nobody has written.
        boolean isTrusted = record.id() != 0 && record.id() == last.witness().id() && record.isStored();
        // With A's vote, B has quorum without qnetd, and may not have reached it. If B was not in the ring then, it
        // had to ask qnetd before it could write.
        boolean hasLeftVote = last.standing() == LastTerm.Standing.LEFT_VOTE_BEHIND
                && last.members().stream().allMatch(last.voters()::includes);
        // If the two terms are equal, A's disk was late, and B has answered an fsync without it.
        boolean hasAll =
                record.missedHere() < last.witness().sharedTerm() && Long.compareUnsigned(version, last.version()) >= 0;
        return isTrusted && !hasLeftVote && hasAll;
    }
}
