package org.quorate.system.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.system.InteropTest;
import org.quorate.system.NodeImplementation;
import org.quorate.system.RingSettings;
import org.quorate.system.differential.checker.ClientHistoryChecker;
import org.quorate.system.differential.checker.PropertyViolation;
import org.quorate.system.differential.checker.RunHistory;

/**
 * Whatever fault hits one node at a time, all survivors deliver the same messages in the same order while they are in
 * one ring. The faults follow from a seed, which is printed; {@code -Dinterop.seed=} sets it.
 */
class OrderSoakTest extends InteropTest {
    static Stream<List<NodeImplementation>> rings() {
        return Stream.of(List.of(QUORATE, REAL, QUORATE), List.of(REAL, QUORATE, QUORATE, REAL, QUORATE));
    }

    @Test
    void survivorsDeliverTheSameWhileNodesFail() throws Exception {
        soak("order-soak-short", Duration.ofSeconds(40), List.of(REAL, QUORATE, QUORATE));
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("rings")
    void survivorsDeliverTheSameWhileNodesFailForMinutes(List<NodeImplementation> kinds) throws Exception {
        soak("order-soak-" + kinds.size(), Duration.ofMinutes(2), kinds);
    }

    private static void soak(String name, Duration length, List<NodeImplementation> kinds) throws Exception {
        long seed = Long.getLong("interop.seed", new SplittableRandom().nextLong(1_000_000));
        note(name + ": seed " + seed);
        try (OrderSoak soak = new OrderSoak(name, seed, RingSettings.quick(), kinds)) {
            RunHistory run = soak.run(length);
            List<PropertyViolation> findings = ClientHistoryChecker.check(run);
            if (!findings.isEmpty()) {
                HistoryFiles.save(run, name + "-histories");
            }
            assertThat(findings)
                    .as("%s; the histories are in target/interop/%s-histories", run.ring(), name)
                    .isEmpty();
            note(soak.figures(run));
        }
    }
}
