package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.message.CpgProcessId;

/** Tests which nodes are reported as missing for writes to be safe. */
class MissingVotesTest {
    @Test
    void nodesWithVotesThatAreNotThere() {
        WriteQuorumRule rule = new WriteQuorumRule(3, Map.of(1, 1, 2, 1, 3, 0, 4, 1, -2, 1));
        assertThat(rule.missing(List.of(new CpgProcessId(2, 7)))).containsExactly(1, 4, -2);
        assertThat(rule.missing(List.of(new CpgProcessId(1, 7), new CpgProcessId(1, 8), new CpgProcessId(9, 1))))
                .containsExactly(2, 4, -2);
        assertThat(WriteQuorumRule.ANY.missing(List.of(new CpgProcessId(1, 7)))).isEmpty();
    }
}
