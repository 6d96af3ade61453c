package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.ha.HaPolicy;
import org.quorate.simulation.scenario.RandomHaScenario;
import org.quorate.simulation.scenario.Scenario;

/** Shows that the invariants of HA notice what they are for. */
final class HaCheckersTest {
    private static final int MOST_SEEDS = 20_000;

    /** The ways in which Proxmox's policy runs a service twice (spec 75 §16). */
    enum Hole {
        /** The guest is added just after its node was cut off, so that node never opens its watchdog. */
        UNGUARDED_NODE("""
                service vm:100 on 1
                service vm:101 on 3 unmanaged
                at 60s partition 1,2 | 3
                at 61s service vm:101 managed
                """),
        TWO_NODE("""
                nodes 2
                quorum two_node: 1
                service vm:100 on 1
                service vm:101 on 2
                at 60s partition 1 | 2
                """),
        LOWERED_VOTES("""
                service vm:100 on 1
                service vm:101 on 3
                at 60s partition 1,2 | 3
                at 75s expect 1 on 3
                """),
        /** The step frees the lock of node 3 and ends the fence delay, long before its watchdog fires. */
        CLOCK_STEP("""
                ha locks wall-clock
                service vm:100 on 1
                service vm:101 on 3
                at 1s ha 3 killed
                at 20s ha 3 started
                at 60s partition 1,2 | 3
                at 77s clock 1 forward by 100s
                at 77s clock 2 forward by 100s
                """);

        private final String script;

        Hole(String script) {
            this.script = script + "duration 420s\n";
        }
    }

    @ParameterizedTest
    @EnumSource
    void proxmoxRunsAServiceTwiceWhereTheSafePolicyDoesNot(Hole hole) {
        Scenario scenario = HaScripts.parse(hole.script);

        assertThat(HaScripts.violated(asProxmox(scenario))).isEqualTo("SingleInstance");
        assertThat(HaScripts.violated(scenario)).isNull();
    }

    @Test
    void aLateWatchdogLetsAServiceRunTwice() {
        assertThat(HaScripts.violated(HaScripts.parse("""
                        service vm:100 on 3
                        at 1s watchdog 3 late by 5m
                        at 60s partition 1,2 | 3
                        duration 400s
                        """))).isEqualTo("SingleInstance");
    }

    /** The source reboots before it has reported the migration, and Proxmox's master then gives the guest up. */
    @Test
    void aServiceThatStaysDownIsNoticed() {
        Scenario scenario = HaScripts.parse("""
                service vm:100 on 1
                at 1s ha 1 killed
                at 20s ha 1 started
                at 40s migrate vm:100 to 2
                at 45s lrm 1 paused
                at 70s kill 1
                at 71s start 1
                at 230s service vm:100 crashes
                """);

        assertThat(HaScripts.violated(asProxmox(scenario))).isEqualTo("BoundedRecovery");
        assertThat(HaScripts.violated(scenario)).isNull();
    }

    @Test
    void aResetLongAfterTheLastFaultIsNoticed() {
        assertThat(HaScripts.violated(HaScripts.parse("""
                        service vm:100 on 1
                        at 30s watchdog 1 late by 140s
                        at 30s ha 1 killed
                        at 31s ha 1 started
                        duration 200s
                        """))).isEqualTo("NoNeedlessReset");
    }

    @Test
    @Tag("soak")
    void randomSeedsFindALateWatchdog() {
        assertThat(HaScripts.violated(firstCaught(_ -> true, HaCheckersTest::withLateWatchdogs)))
                .isNull();
    }

    @Test
    @Tag("soak")
    void randomSeedsFindAnUnguardedNode() {
        Predicate<String> isPlain = script -> script.matches("(?s).*partition.*vm:102 managed.*")
                && !script.contains("two_node")
                && !script.contains("expect")
                && !script.contains("clock");

        assertThat(HaScripts.violated(firstCaught(isPlain, HaCheckersTest::asProxmox)))
                .isNull();
    }

    @Test
    @Tag("soak")
    void randomSeedsFindTwoQuorateHalves() {
        assertThat(HaScripts.violated(firstCaught(script -> script.contains("two_node"), HaCheckersTest::asProxmox)))
                .isNull();
    }

    /** A seed counts only if it passes without its clock steps. */
    @Test
    @Tag("soak")
    void randomSeedsFindAClockStep() {
        Predicate<String> dependsOnStep = script -> script.contains("wall-clock")
                && script.matches("(?s).*partition.*forward.*")
                && !script.contains("two_node")
                && !script.contains("expect")
                && HaScripts.violated(asProxmox(HaScripts.parse(script.replaceAll("at .* clock .*\n", "")))) == null;

        assertThat(HaScripts.violated(firstCaught(dependsOnStep, HaCheckersTest::asProxmox)))
                .isNull();
    }

    /** Returns the first chosen seed that runs a service twice once it is changed, but without the change. */
    private static Scenario firstCaught(Predicate<String> isChosen, UnaryOperator<Scenario> change) {
        Scenario caught = LongStream.rangeClosed(1, MOST_SEEDS)
                .mapToObj(RandomHaScenario::withoutGuards)
                .filter(scenario -> isChosen.test(scenario.text()))
                .filter(scenario -> "SingleInstance".equals(HaScripts.violated(change.apply(scenario))))
                .findFirst()
                .orElseThrow(() -> new AssertionError("none of " + MOST_SEEDS + " seeds runs a service twice"));
        System.out.println("caught by seed " + caught.setup().seed());
        return caught;
    }

    private static Scenario asProxmox(Scenario scenario) {
        HaSetup ha = Objects.requireNonNull(scenario.setup().ha());
        return scenario.withSetup(scenario.setup().withHa(ha.withPolicy(HaPolicy.PROXMOX)));
    }

    private static Scenario withLateWatchdogs(Scenario scenario) {
        StringBuilder script = new StringBuilder(scenario.text());
        for (int node = 1; node <= scenario.setup().nodes(); node++) {
            script.append("at 1s watchdog ").append(node).append(" late by 2m\n");
        }
        return HaScripts.parse(script.toString());
    }
}
