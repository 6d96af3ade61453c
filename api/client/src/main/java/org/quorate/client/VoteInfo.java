package org.quorate.client;

import java.util.Set;
import org.quorate.base.VotequorumFlag;

/**
 * The vote information about one node, as the local node sees it (spec 40 §13).
 *
 * @param nodeId the ID of the queried node, unsigned
 * @param state the state of that node
 * @param votes the votes of that node
 * @param expectedVotes the expected votes according to that node
 * @param highestExpected the highest expected votes among all members
 * @param totalVotes the votes of all members, plus those of the quorum device if it casts them
 * @param quorum the number of votes needed for quorum
 * @param flags the configured options and the current state
 * @param deviceVotes the votes of the quorum device
 * @param deviceName the name of the quorum device, or an empty string if there is none
 */
public record VoteInfo(
        int nodeId,
        State state,
        int votes,
        int expectedVotes,
        int highestExpected,
        int totalVotes,
        int quorum,
        Set<Flag> flags,
        int deviceVotes,
        String deviceName) {
    /** Copies the set. */
    public VoteInfo {
        flags = Set.copyOf(flags);
    }

    /** The membership state of a node. */
    public enum State {
        /** The node is in the ring. */
        MEMBER,
        /** The node is not in the ring. */
        DEAD,
        /** The node is leaving cleanly. */
        LEAVING
    }

    /** The votequorum flags. */
    public enum Flag {
        /** The cluster has two nodes, and one of them is enough for quorum. */
        TWO_NODE(VotequorumFlag.TWO_NODE),
        /** This partition has quorum and may write. */
        QUORATE(VotequorumFlag.QUORATE),
        /** The cluster becomes quorate for the first time only after all nodes have been seen. */
        WAIT_FOR_ALL(VotequorumFlag.WAIT_FOR_ALL),
        /** The expected votes are lowered as the membership shrinks. */
        LAST_MAN_STANDING(VotequorumFlag.LAST_MAN_STANDING),
        /** If the cluster splits evenly, one of the two partitions is quorate. */
        AUTO_TIE_BREAKER(VotequorumFlag.AUTO_TIE_BREAKER),
        /** The expected votes are lowered when a node leaves cleanly. */
        ALLOW_DOWNSCALE(VotequorumFlag.ALLOW_DOWNSCALE),
        /** A quorum device is registered. */
        DEVICE_REGISTERED(VotequorumFlag.QDEVICE_REGISTERED),
        /** The quorum device has polled within its timeout. */
        DEVICE_ALIVE(VotequorumFlag.QDEVICE_ALIVE),
        /** The quorum device votes for this partition. */
        DEVICE_CAST_VOTE(VotequorumFlag.QDEVICE_CAST_VOTE),
        /** The partition for which the quorum device votes wins. */
        DEVICE_MASTER_WINS(VotequorumFlag.QDEVICE_MASTER_WINS);

        private final int bit;

        Flag(VotequorumFlag flag) {
            bit = flag.bit();
        }

        /** Returns the mask of this flag in votequorum's protocol. */
        public int bit() {
            return bit;
        }
    }
}
