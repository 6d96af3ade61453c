package org.quorate.management.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VoteChangePlannerTest {
    @Test
    void noStepAllowsTwoMajoritiesInAnySmallCluster() {
        // The four digits in base 4 are the votes of the other nodes.
        for (int digits = 1; digits < 256; digits++) {
            List<Integer> others = List.of(digits & 3, digits >> 2 & 3, digits >> 4 & 3, digits >> 6);
            for (int votes = 1; votes <= 14; votes++) {
                assertSafeSteps(others, 0, votes);
                assertSafeSteps(others, votes, 0);
            }
        }
    }

    @Test
    void equalVotesTakeOneStepHoweverManyTheyAre() {
        assertThat(new VoteChangePlanner(List.of(1000, 1000, 1000)).next(0, 1000, 3000))
                .isEqualTo(1000);
        assertThat(new VoteChangePlanner(List.of(1000, 1000, 1000)).next(1000, 0, 4000))
                .isZero();
    }

    private static void assertSafeSteps(List<Integer> others, int from, int to) {
        int all = sum(others, -1);
        VoteChangePlanner steps = new VoteChangePlanner(others);
        int votes = from;
        while (votes != to) {
            int next = steps.next(votes, to, all + votes);
            int low = Math.min(votes, next);
            int high = Math.max(votes, next);
            boolean canSplit = IntStream.range(0, 1 << others.size())
                    .map(side -> sum(others, side))
                    .anyMatch(side -> 2 * (side + high) > all + high && 2 * (all - side) > all + low);
            assertThat(canSplit).as("%s, from %d to %d", others, votes, next).isFalse();
            assertThat(next).isBetween(Math.min(votes + 1, to), Math.max(votes - 1, to));
            votes = next;
        }
    }

    private static int sum(List<Integer> votes, int mask) {
        return IntStream.range(0, votes.size())
                .filter(index -> (mask & 1 << index) != 0)
                .map(votes::get)
                .sum();
    }
}
