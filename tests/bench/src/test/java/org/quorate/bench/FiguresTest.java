package org.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.system.NativeCpgClient;

class FiguresTest {

    @Test
    void takesTheMiddleOfTheRounds() {
        assertThat(BenchResultTable.median(List.of(3.0, 1.0, 2.0))).isEqualTo(2.0);
        assertThat(BenchResultTable.median(List.of(4.0, 1.0))).isEqualTo(2.5);
    }

    @Test
    void clientsAreBoundByTheSendersThreadOrByTheMachine() {
        NativeCpgClient.Cost cost = new NativeCpgClient.Cost(1000, 3000);
        assertThat(ClientLimitBenchmark.bound(cost, 3, 2)).isEqualTo(200_000);
        assertThat(ClientLimitBenchmark.bound(cost, 3, 8)).isEqualTo(250_000);
    }
}
