package org.quorate.management.spi;

import static org.assertj.core.api.Assertions.assertThat;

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

    private static VoteInfo node(int id, State state) {
        return new VoteInfo(id, state, 1, 4, 4, 2, 3, Set.of(), 0, "");
    }
}
