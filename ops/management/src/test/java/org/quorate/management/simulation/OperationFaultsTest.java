package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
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

    /** Each run takes another quarter of the calls, and prints which. {@code -Dquorate.seed=N} repeats that choice. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void survivesKillsErrorsAndTheLossOfAPeer(OperationScenario scenario) {
        long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println(scenario + ": seed " + seed);
        assertSurvives(scenario, MAIN_FAULTS, index -> Math.floorMod(index + seed, 4) == 0);
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void survivesEveryFaultAtEveryCall(OperationScenario scenario) {
        // The parts of the soak's shard divide the calls among them.
        int parts = Integer.getInteger("quorate.parts", 1);
        int part = Integer.getInteger("quorate.part", 1);
        assertSurvives(scenario, EnumSet.allOf(InjectedFault.class), index -> index % parts == part - 1);
    }

    static List<OperationScenario> rollingScenarios() {
        return RollingScenarios.all();
    }

    /** A rolling operation makes thousands of calls, so each run takes a smaller share of them. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("rollingScenarios")
    void rollingSurvivesASampleOfFaults(OperationScenario scenario) {
        long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println(scenario + ": seed " + seed);
        assertSurvives(scenario, MAIN_FAULTS, index -> Math.floorMod(index + seed, 101) == 0);
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @MethodSource("rollingScenarios")
    void rollingSurvivesEveryFaultAtEveryCall(OperationScenario scenario) {
        survivesEveryFaultAtEveryCall(scenario);
    }

    static void assertSurvives(OperationScenario scenario, Set<InjectedFault> faults, IntPredicate isChosen) {
        FaultSweep sweep = new FaultSweep(scenario);
        List<FaultSweep.Failure> failures = sweep.run(faults, isChosen);
        assertThat(sweep.runs()).isPositive();
        assertThat(failures)
                .as(() -> "the first of these runs printed:\n"
                        + String.join("\n", failures.getFirst().transcript()))
                .isEmpty();
    }
}
