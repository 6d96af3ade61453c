package org.quorate.system.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.system.differential.checker.ClientHistoryChecker;
import org.quorate.system.differential.checker.RunHistory;

/** Runs every script in simulation. The checker must find nothing, and another seed must make no difference. */
class SimulatedScriptsTest {
    static List<String> scripts() {
        return ScenarioResources.ALL;
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void scriptsRunAlikeWhateverTheSeed(String name) {
        PhasedScenario phasedScenario = ScenarioResources.named(name);
        RunHistory run = ScriptRunner.perform(phasedScenario, new SimulatedEnvironment(phasedScenario));
        if (Boolean.getBoolean("interop.show")) {
            run.clients().forEach(client -> System.out.println(client.text()));
        }
        assertThat(ClientHistoryChecker.check(run)).isEmpty();
        PhasedScenario other = phasedScenario.withSeed(2);
        assertThat(ClientHistoryChecker.compare(
                        List.of(run, ScriptRunner.perform(other, new SimulatedEnvironment(other)))))
                .isEmpty();
    }
}
