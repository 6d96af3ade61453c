package org.quorate.management.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.client.VoteInfo;

class ExpectedVotesOverrideTest {
    @ParameterizedTest
    @CsvSource({"2, 1, false", "3, 1, true", "3, 2, false", "4, 2, false", "5, 2, true", "5, 3, false"})
    void theOperatorIsAskedIfTheRestIsAMajority(int all, int loweredQuorum, boolean isAsked) {
        assertThat(ExpectedVotesOverride.canSplit(all, loweredQuorum, Set.of(VoteInfo.Flag.WAIT_FOR_ALL)))
                .isEqualTo(isAsked);
    }

    @Test
    void andAlsoIfTheRestNeedsNoMajority() {
        assertThat(ExpectedVotesOverride.canSplit(4, 2, Set.of(VoteInfo.Flag.AUTO_TIE_BREAKER)))
                .isTrue();
        assertThat(ExpectedVotesOverride.canSplit(2, 1, Set.of(VoteInfo.Flag.TWO_NODE)))
                .isTrue();
    }
}
