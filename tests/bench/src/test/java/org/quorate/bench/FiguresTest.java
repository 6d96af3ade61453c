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
    void plotsTheMediansOnALogarithmicAxis() {
        BenchOptions options =
                BenchOptions.parse("--files", "--kinds", "quorate", "--nodes", "3,5,7", "--crypto", "none");
        BenchResultTable results = new BenchResultTable();
        double rate = 100;
        for (BenchCandidate kind : options.kinds()) {
            for (double round : List.of(rate * 7, rate, rate / 2)) {
                results.add(BenchOptions.Crypto.NONE, OverwriteBenchmark.RATE, kind, round);
            }
            results.add(BenchOptions.Crypto.NONE, OverwriteBenchmark.CPU, kind, 0);
            rate /= 10;
        }

        assertThat(ScalingPlot.of(options, results))
                .contains("points='80,106 228,168 376,230'")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void clientsAreBoundByTheSendersThreadOrByTheMachine() {
        NativeCpgClient.Cost cost = new NativeCpgClient.Cost(1000, 3000);
        assertThat(ClientLimitBenchmark.bound(cost, 3, 2)).isEqualTo(200_000);
        assertThat(ClientLimitBenchmark.bound(cost, 3, 8)).isEqualTo(250_000);
    }
}
