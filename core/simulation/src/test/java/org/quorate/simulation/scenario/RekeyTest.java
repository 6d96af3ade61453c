package org.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulation.ShardPart;

/** The authkey changes under full load and packet loss. No node leaves the ring, and the old key is discarded. */
class RekeyTest {
    static Stream<Long> moreSeeds() {
        return ShardPart.of(
                LongStream.rangeClosed(5, Long.getLong("quorate.rekeys", 40)).boxed());
    }

    @Tag("soak")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("moreSeeds")
    void theRingStaysWithMoreSeeds(long seed) throws ScenarioSyntaxException {
        theRingStays(seed);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void theRingStays(long seed) throws ScenarioSyntaxException {
        String crypto = seed % 2 == 0 ? "" : "crypto aes256 sha256\n";
        Scenario scenario = ScenarioParser.parse(
                "nodes 4\nlinks 3\ntotem token: 3000\ntotem netmtu: 1400\n" + crypto + "seed " + seed + """

                traffic light
                at 9900ms loss 1%
                at 9900ms traffic full
                at 10s rekey on 2
                at 10200ms traffic light
                at 14s calm
                at 15s slow 3 by 200us
                at 19900ms loss 1%
                at 19900ms traffic full
                at 20s rekey on 4
                at 20200ms traffic light
                at 28s check unchanged since 9s
                at 28s check together 1,2,3,4
                at 28s repair
                duration 28s
                """);
        ScenarioRun run = new ScenarioRun(scenario);

        assertThat(run.run()).isNotZero();
    }
}
