package org.quorate.management.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.client.VoteInfo.Flag.DEVICE_CAST_VOTE;
import static org.quorate.client.VoteInfo.Flag.QUORATE;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.client.VoteInfo;
import org.quorate.client.VoteInfo.State;

class CorosyncControlTest {
    /** During a synchronisation the quorum service still lists the old ring, while votequorum has dropped the nodes that left. */
    @Test
    void aNodeThatHasLeftIsNotCountedAlthoughTheQuorumServiceListsIt() {
        List<VoteInfo> listed =
                List.of(node(1, State.MEMBER), node(2, State.MEMBER), node(3, State.DEAD), node(4, State.LEAVING));
        assertThat(CorosyncControl.counted(listed)).containsExactly(1, 2);
    }

    @Test
    void aNodeCanBeSparedIfTheOthersKeepQuorumOrHaveNone() {
        assertThat(canSpareFirst(voter(1, QUORATE), voter(2), voter(3))).isTrue();
        assertThat(canSpareFirst(voter(1, QUORATE), voter(2))).isFalse();
        assertThat(canSpareFirst(voter(1, QUORATE), voter(2), node(3, State.LEAVING)))
                .isFalse();
        assertThat(canSpareFirst(voter(1), voter(2))).isTrue();
        assertThat(canSpareFirst(voter(1, QUORATE))).isTrue();
    }

    @Test
    void theQdeviceCountsOnlyIfItVotesOnEachNode() {
        VoteInfo own = voter(1, QUORATE, DEVICE_CAST_VOTE);
        assertThat(canSpareFirst(own, voter(2, DEVICE_CAST_VOTE))).isTrue();
        assertThat(canSpareFirst(own, voter(2))).isFalse();
    }

    private static boolean canSpareFirst(VoteInfo... members) {
        return CorosyncControl.canBeSpared(members[0], List.of(members));
    }

    /** Returns a member with one vote, in a cluster that needs two, and whose QDevice has one. */
    private static VoteInfo voter(int id, VoteInfo.Flag... flags) {
        return new VoteInfo(id, State.MEMBER, 1, 3, 3, 3, 2, Set.of(flags), 1, "");
    }

    private static VoteInfo node(int id, State state) {
        return new VoteInfo(id, state, 1, 4, 4, 2, 3, Set.of(), 0, "");
    }
}
