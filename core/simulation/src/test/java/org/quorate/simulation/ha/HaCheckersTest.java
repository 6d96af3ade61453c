package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaPolicy;
import org.quorate.simulation.scenario.RandomHaClusterScenario;
import org.quorate.simulation.scenario.Scenario;

/** Shows that the invariants of HA notice what they are for. */
final class HaCheckersTest {
    private static final int MOST_SEEDS = 20_000;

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
                at 58s lrm 1 paused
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

    /** Neither its clock nor a peer tells the node that its lease has ended, which breaks an assumption of leases. */
    @Test
    void aWokenInstanceThatRunsOnIsNoticed() {
        assertThat(HaScripts.violated(HaScripts.parse("""
                        ha leases
                        service vm:100 on 3
                        at 0s failover-time 20
                        at 40s suspend 3 for 40s uncounted
                        at 79s partition 1,2 | 3
                        """))).isEqualTo("SingleInstance");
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
                .mapToObj(RandomHaClusterScenario::withoutGuards)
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
