package org.quorate.ha.daemons.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.ha.status.QuorumRelaxation.LAST_MAN_STANDING;
import static org.quorate.ha.status.QuorumRelaxation.LOWERED_EXPECTED_VOTES;
import static org.quorate.ha.status.QuorumRelaxation.NONE;
import static org.quorate.ha.status.QuorumRelaxation.TWO_NODE;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.base.VoteTenure;
import org.quorate.client.VoteInfo;
import org.quorate.ha.spi.VoteStatus;

class HaVotesTest {
    private static HaVotes cluster(String quorum, int... votes) {
        StringBuilder text = new StringBuilder("quorum {\n" + quorum + "\n}\nnodelist {\n");
        for (int i = 0; i < votes.length; i++) {
            text.append("node {\nnodeid: %d\nquorum_votes: %d\n}\n".formatted(i + 1, votes[i]));
        }
        return HaVotes.parse(text + "}\n");
    }

    private static VoteInfo reported(int total, int quorum, VoteInfo.Flag... flags) {
        return new VoteInfo(1, VoteInfo.State.MEMBER, 1, 0, 0, total, quorum, Set.of(flags), 0, "");
    }

    @Test
    void membersCountWithTheirConfiguredVotes() {
        assertThat(cluster("", 2, 1, 1, 1).judge(List.of(1, 3), reported(3, 3))).isEqualTo(new VoteStatus(5, 3, NONE));
    }

    @Test
    void neitherLoweredExpectedVotesNorRaisedOwnVotesMakeAMajority() {
        VoteStatus alone = new VoteStatus(3, 1, LOWERED_EXPECTED_VOTES);
        assertThat(cluster("", 1, 1, 1).judge(List.of(1), reported(1, 1))).isEqualTo(alone);
        assertThat(cluster("", 1, 1, 1).judge(List.of(1), reported(2, 2))).isEqualTo(alone);
    }

    @Test
    void anOptionCountsIfItIsInTheFileOrInForce() {
        assertThat(cluster("two_node: 1", 1, 1).judge(List.of(1, 2), reported(2, 2)))
                .isEqualTo(new VoteStatus(2, 2, TWO_NODE));
        assertThat(cluster("", 1, 1, 1).judge(List.of(1, 2), reported(2, 2, VoteInfo.Flag.LAST_MAN_STANDING)))
                .isEqualTo(new VoteStatus(3, 2, LAST_MAN_STANDING));
    }

    @Test
    void theConfigurationInForceDecidesOnlyIfTheClustersFileHasAMistake() {
        String file = "nodelist {\nnode {\nnodeid: 1\n}\nnode {\nnodeid: 2\n}\n}\n";
        List<String> mistakes = List.of("", file + "}", file.replace("2", "two"), file.replace("1", "11"));
        for (String mistake : mistakes) {
            assertThat(judgeSingleNode(mistake)).isEqualTo(new VoteStatus(1, 1, NONE));
        }
        assertThat(judgeSingleNode(file)).isEqualTo(new VoteStatus(2, 1, LOWERED_EXPECTED_VOTES));
    }

    private static VoteStatus judgeSingleNode(String file) {
        return VoteQuery.judge(Optional.of(file), () -> cluster("", 1), List.of(1), reported(1, 1));
    }

    @Test
    void aQdeviceIsPresentOnlyWhileItVotes() {
        HaVotes pair = cluster("device {\nmodel: net\nvotes: 1\n}", 1, 1);
        assertThat(pair.judge(List.of(1), reported(2, 2, VoteInfo.Flag.DEVICE_CAST_VOTE)))
                .isEqualTo(new VoteStatus(3, 2, NONE, 1, VoteTenure.NONE));
        assertThat(pair.judge(List.of(1), reported(1, 2))).isEqualTo(new VoteStatus(3, 1, NONE));
        assertThat(cluster("device {\nmodel: net\nnet {\nalgorithm: lms\n}\n}", 1, 1, 1)
                        .judge(List.of(1, 2, 3), reported(3, 3)))
                .isEqualTo(new VoteStatus(5, 3, NONE));
    }
}
