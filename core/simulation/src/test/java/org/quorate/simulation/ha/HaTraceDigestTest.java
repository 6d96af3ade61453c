package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.quorate.ha.lrm.LrmDaemon;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.simulation.scenario.RandomHaClusterScenario;
import org.quorate.simulation.scenario.Scenario;

final class HaTraceDigestTest {
    private static final Scenario SCENARIO = RandomHaClusterScenario.of(1);

    @Test
    void theDigestDependsOnTheOrderOfTwoCallsAndOnNoChance() {
        Consumer<HaEnvironment> readClock = env -> env.clock().epochSeconds();
        Consumer<HaEnvironment> readBootId = env -> env.machine().bootId();

        assertThat(digestAfter(readClock.andThen(readBootId)))
                .endsWith("passed")
                .isEqualTo(digestAfter(readClock.andThen(readBootId)))
                .isNotEqualTo(digestAfter(readBootId.andThen(readClock)));
    }

    private static String digestAfter(Consumer<HaEnvironment> firstCalls) {
        return HaTraceDigest.of(SCENARIO, (env, driver, workers) -> {
            firstCalls.accept(env);
            return LrmDaemon.of(env, driver, workers);
        });
    }
}
