package org.quorate.knet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PingBalanceTest {
    private static final long TIMEOUT = 1000;

    private final PingBalance balance = new PingBalance();

    private boolean answerPing(long now) {
        balance.onPing();
        return balance.onPong(now);
    }

    private void missPings(int count, boolean isTimedOut) {
        for (int i = 0; i < count; i++) {
            balance.onPing();
            balance.onMiss(isTimedOut);
        }
    }

    @Test
    void anAnswerToTheFirstPingSettlesAtOnce() {
        assertThat(answerPing(0)).isTrue();
    }

    @Test
    void aStallWithoutAMissIsNotOverdue() {
        balance.onPing();
        assertThat(balance.isOverdue(10 * TIMEOUT, TIMEOUT)).isFalse();
    }

    @Test
    void answersToEveryOtherPingNeverSettle() {
        for (int now = 0; now <= TIMEOUT; now += 50) {
            missPings(1, false);
            assertThat(answerPing(now)).isFalse();
            assertThat(balance.isOverdue(now, TIMEOUT)).isEqualTo(now == TIMEOUT);
        }
        assertThat(balance.isSilent()).isFalse();
    }

    @Test
    void afterAnOutageFiveAnswersEndTheSilenceAndEightSettle() {
        missPings(100, true);
        for (int answers = 1; answers <= 8; answers++) {
            assertThat(answerPing(TIMEOUT)).isEqualTo(answers == 8);
            assertThat(balance.isSilent()).isEqualTo(answers < 5);
            assertThat(balance.isOverdue(TIMEOUT, TIMEOUT)).isEqualTo(answers < 8);
        }
    }
}
