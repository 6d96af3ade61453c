package org.quorate.management.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.quorate.client.VoteInfo.State;

class RingEngineTest {
    /** During a synchronisation the quorum service still lists the old ring, while votequorum has dropped the nodes that left. */
    @Test
    void aNodeThatHasLeftIsNotCountedAlthoughTheQuorumServiceListsIt() {
        Map<Integer, State> states = Map.of(1, State.MEMBER, 2, State.MEMBER, 3, State.DEAD, 4, State.LEAVING);
        assertThat(RingEngine.counted(List.of(1, 2, 3, 4), id -> Objects.requireNonNull(states.get(id))))
                .containsExactly(1, 2);
    }
}
