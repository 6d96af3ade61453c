package org.quorate.ha.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ExpiryTallyTest {
    private final Roster roster = Roster.ofVotes("1=1,2=1,3=1").orElseThrow();
    private final ExpiryTally tally = new ExpiryTally();

    private void answer(int voter) {
        Heartbeat.Stamp request = new Heartbeat.Stamp(1, 1000);
        tally.count(
                new Heartbeat.Reply(voter, Heartbeat.Stamp.NONE, request, 0, new TreeMap<>(Map.of(4, 500L)), null),
                roster,
                1010);
    }

    @Test
    void theExpiryOfARemovedNodeNeedsEveryMember() {
        tally.open(1000, 1, Set.of(4), roster);
        answer(2);
        assertThat(tally.removedExpiredAt()).isEmpty();
        answer(3);
        assertThat(tally.removedExpiredAt()).isEqualTo(Map.of(4, 1000L));
        tally.forgetRoster();
        assertThat(tally.removedExpiredAt()).isEmpty();
    }
}
