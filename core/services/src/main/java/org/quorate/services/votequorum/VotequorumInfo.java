package org.quorate.services.votequorum;

/**
 * The answer of {@code getinfo} about a node (spec 30 §4.2, §4.10).
 *
 * @param expectedVotes the expected votes of the queried node
 * @param highestExpected the highest expected votes of any member
 * @param totalVotes the members' votes, including the device's if it votes for the queried node
 * @param quorum the votes needed, by this node's count
 * @param flags the client flags: the six settings of this node and the device bits of the queried node
 * @param qdeviceVotes the votes of the device, whether or not it casts them
 * @param qdeviceName empty if no device is known
 */
public record VotequorumInfo(
        int nodeId,
        NodeState state,
        int votes,
        int expectedVotes,
        int highestExpected,
        int totalVotes,
        int quorum,
        int flags,
        int qdeviceVotes,
        String qdeviceName) {
    public static final int TWO_NODE = 1;
    public static final int QUORATE = 2;
    public static final int WAIT_FOR_ALL = 4;
    public static final int LAST_MAN_STANDING = 8;
    public static final int AUTO_TIE_BREAKER = 16;
    public static final int ALLOW_DOWNSCALE = 32;
    public static final int QDEVICE_REGISTERED = 64;
    public static final int QDEVICE_ALIVE = 128;
    public static final int QDEVICE_CAST_VOTE = 256;
    public static final int QDEVICE_MASTER_WINS = 512;

    /** Returns whether a flag bit is set. */
    public boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
