package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes with leases go down together, and come back. */
final class ColdStartTest {
    private static final String CLUSTER = """
            ha leases
            service vm:100 on 1 on-isolation reset
            service vm:101 on 3
            """;

    /** The seed decides in which order the nodes are ready. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void afterAShutdownTwoNodesStartTheirOwnServicesAtOnce(int seed) {
        HaSimulation ha = HaScripts.run("seed " + seed + "\n" + CLUSTER + """
                at 40s shutdown-cluster
                at 90s start 1
                at 90s start 2
                at 115s check service vm:100 on 1
                at 220s check service vm:101 down
                at 220s start 3
                at 250s check service vm:101 on 3
                duration 250s
                """);

        assertThat(ha.resets()).isZero();
        assertThat(ha.services()).allMatch(service -> service.instances() == 2);
    }

    @Test
    void nodesWithoutASwitchPowerOffWithoutAReset() {
        HaSimulation ha = HaScripts.run(CLUSTER + """
                at 40s partition 1 | 2 | 3
                at 70s shutdown 2 by-ups
                at 70s shutdown 3 by-ups
                at 75s shutdown 1 by-ups
                at 110s heal
                at 110s start 1
                at 110s start 2
                at 140s check service vm:100 on 1
                at 150s start 3
                at 180s check service vm:101 on 3
                duration 180s
                """);

        assertThat(ha.resets()).isZero();
        assertThat(ha.services()).allMatch(service -> service.instances() == 2);
    }

    /** Node 3 still runs the guest when the others boot and find files that put it on node 1. */
    @Test
    void aShutdownDoesNotVouchForTheBootAfterALaterPowerLoss() {
        HaSimulation ha = HaScripts.run(CLUSTER + """
                at 40s shutdown-cluster
                at 90s start 1
                at 90s start 2
                at 90s start 3
                at 120s backup
                at 121s migrate vm:100 to 3
                at 160s check service vm:100 on 3
                at 160s partition 1,2 | 3
                at 160s kill 1
                at 160s kill 2
                at 161s start 1
                at 161s start 2
                at 161s ha 1 killed
                at 161s ha 2 killed
                at 171s import all
                at 175s ha 1 started
                at 175s ha 2 started
                duration 220s
                """);

        assertThat(ha.hasRunTwice()).isFalse();
    }

    /** Only node 3 misses the order, and it keeps its lease for a while after the others have gone. */
    @Test
    void theGuardsExposeOldFilesAfterAShutdown() {
        HaSimulation ha = HaScripts.run(CLUSTER + """
                at 40s backup
                at 41s migrate vm:100 to 3
                at 80s check service vm:100 on 3
                at 80s partition 1,2 | 3
                at 80s shutdown 1 by-ups
                at 80s shutdown 2 by-ups
                at 105s start 1
                at 105s start 2
                at 105s ha 1 killed
                at 105s ha 2 killed
                at 112s import all
                at 115s ha 1 started
                at 115s ha 2 started
                duration 160s
                """);

        assertThat(ha.hasRunTwice()).isFalse();
        assertThat(ha.machine(1).boots()).isGreaterThan(1);
    }
}
