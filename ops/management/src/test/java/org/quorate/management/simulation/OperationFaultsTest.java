package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever call of an operation a fault strikes, the cluster keeps quorum, cannot split, and the operation completes or rolls back. */
class OperationFaultsTest {
    private static final Set<InjectedFault> MAIN_FAULTS =
            Set.of(InjectedFault.KILL, InjectedFault.ERROR, InjectedFault.POWER_CUT_OF_PEER);

    static List<OperationScenario> scenarios() {
        return OperationScenarios.all();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void survivesKillsErrorsAndTheLossOfAPeer(OperationScenario scenario) {
        assertSurvives(scenario, MAIN_FAULTS);
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void survivesTheOtherFaults(OperationScenario scenario) {
        assertSurvives(scenario, EnumSet.complementOf(EnumSet.copyOf(MAIN_FAULTS)));
    }

    static void assertSurvives(OperationScenario scenario, Set<InjectedFault> faults) {
        FaultSweep sweep = new FaultSweep(scenario);
        List<FaultSweep.Failure> failures = sweep.run(faults);
        assertThat(sweep.runs()).isPositive();
        assertThat(failures)
                .as(() -> "the first of these runs printed:\n"
                        + String.join("\n", failures.getFirst().transcript()))
                .isEmpty();
    }
}
