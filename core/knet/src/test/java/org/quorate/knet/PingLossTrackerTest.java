package org.quorate.knet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PingLossTrackerTest {
    private final PingLossTracker balance = new PingLossTracker();

    private boolean answerPing(long now) {
        balance.onPing(now);
        return balance.onPong();
    }

    private void missPings(int count, long now) {
        for (int i = 0; i < count; i++) {
            balance.onPing(now);
        }
    }

    @Test
    void anAnswerToOnePingInFiveSettles() {
        missPings(4, 0);
        assertThat(answerPing(0)).isTrue();
        assertThat(balance.isUnsettledSince(0)).isFalse();
    }

    @Test
    void answersToOnePingInSixNeverSettle() {
        for (int now = 100; now < 1000; now += 50) {
            missPings(5, now);
            assertThat(answerPing(now)).isFalse();
        }
        missPings(6, 1000);
        assertThat(balance.isUnsettledSince(100)).isTrue();
        assertThat(balance.isUnsettledSince(99)).isFalse();
    }

    @Test
    void aNodeThatStalledAfterOnePingBlamesNobody() {
        missPings(1, 0);
        assertThat(balance.isUnsettledSince(1000)).isFalse();
    }

    @Test
    void eightAnswersSettleAnyOutage() {
        missPings(100, 0);
        for (int answers = 1; answers <= 8; answers++) {
            assertThat(answerPing(0)).isEqualTo(answers == 8);
        }
    }
}
