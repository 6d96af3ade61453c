package org.quorate.cli.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.management.rolling.Interruption;
import org.quorate.management.rolling.RollingOperation;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingPlan;

final class RollingFormatterTest {
    private static String plan(String... nodes) {
        return plan(List.of(), nodes);
    }

    private static String plan(List<Interruption> interruptions, String... nodes) {
        return RollingFormatter.plan(new RollingOperation.Preview(
                new RollingPlan(List.of(nodes), List.of(), true, "", "", false, false, 60),
                RollingDetails.NONE,
                Map.of("a", "move vm:100 to b", "b", "move vm:101 to a"),
                interruptions,
                List.of("A remark.")));
    }

    @Test
    void thePlanListsEachInterruptionOrSaysThatThereIsNone() {
        assertThat(plan("a")).contains("It interrupts no guest and no HA service.\nA remark.");
        assertThat(plan(List.of(new Interruption("ct:1", "ct:1 is stopped")), "a"))
                .contains("It interrupts:\n  ct:1 is stopped\n");
    }

    @Test
    void theMovesOfLaterTurnsAreNotPromised() {
        assertThat(plan("a", "b")).containsSubsequence("b: move vm:101 to a", "an earlier turn can change");
        assertThat(plan("a")).doesNotContain("earlier turn");
    }

    @Test
    void thePlanSaysWhichServicesDoNotReturn() {
        assertThat(plan("a")).contains("move the HA services back, except those with --failback 0");
    }
}
