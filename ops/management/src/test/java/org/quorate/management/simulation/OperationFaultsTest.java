package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever call of an operation a fault strikes, the cluster keeps quorum, cannot split, and the operation completes or rolls back. */
class OperationFaultsTest {
    static List<Scenario> scenarios() {
        return Scenarios.all();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void survivesEveryFaultAtEveryCall(Scenario scenario) {
        FaultSweep sweep = new FaultSweep(scenario);
        List<FaultSweep.Failure> failures = sweep.run(Set.of(Fault.values()));
        assertThat(sweep.runs()).isGreaterThan(Fault.values().length);
        assertThat(failures)
                .as(() -> "the first of these runs printed:\n"
                        + String.join("\n", failures.getFirst().transcript()))
                .isEmpty();
    }
}
