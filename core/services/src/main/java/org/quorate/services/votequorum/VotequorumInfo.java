package org.quorate.services.votequorum;

import org.quorate.base.VotequorumFlag;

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
    public boolean has(VotequorumFlag flag) {
        return (flags & flag.bit()) != 0;
    }
}
