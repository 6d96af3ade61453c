package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Four nodes with {@code auto_tie_breaker} and {@code silence_timeout} split in half. */
class TieBreakerLeaseTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void theLosersGiveUpQuorumBeforeTheWinnersContinue() {
        RingSettings settings =
                RingSettings.defaults().with("silence_timeout", "2000").withQuorum("auto_tie_breaker", "1");
        try (Cluster cluster = Cluster.of("tie-breaker-lease", settings, QUORATE, QUORATE, QUORATE, QUORATE)) {
            cluster.form();

            cluster.faults().partition(List.of(List.of(1, 2), List.of(3, 4)));
            cluster.awaitRing(LIMIT, 1, 2);

            for (int loser : List.of(3, 4)) {
                assertThat(cluster.node(loser).isQuorate()).isFalse();
                assertThat(cluster.node(loser).log().linesWith("The quorum lease has expired"))
                        .isNotEmpty();
            }
            for (int winner : List.of(1, 2)) {
                assertThat(cluster.node(winner).isQuorate()).isTrue();
                assertThat(cluster.node(winner).log().linesWith("The quorum lease has expired"))
                        .isEmpty();
            }
        }
    }
}
