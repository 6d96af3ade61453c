package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator expects of the whole stack. The scripts' own checks and the invariants do most of the asserting. */
final class FailoverTest {
    private static final String TWO_SERVICES = """
            service vm:100 on 3
            service systemd:web.service on 3
            """;

    @Test
    void servicesMoveWhenTheirNodeLosesPower() {
        HaSimulation ha = HaScripts.run(TWO_SERVICES + """
                at 80s kill 3
                at 170s check service vm:100 down
                at 380s check service vm:100 on 1,2
                at 380s check service systemd:web.service on 1,2
                duration 380s
                """);

        assertThat(ha.resets()).isZero();
        assertThat(ha.worstRecoveryNanos()).isGreaterThan(100 * HaSimulation.SECOND);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition 1,2 | 3",
                "cut from 3",
                "crash 3",
                "pause 3",
                "files 3 paused",
                "mount 3 hangs",
                "lrm 3 pauses before watchdog 1",
                "ha 3 killed",
                "mux 3 paused"
            })
    void aNodeThatCannotRenewItsLockIsResetAndItsServicesComeBack(String fault) {
        HaSimulation ha = HaScripts.run(TWO_SERVICES + "at 80s " + fault + "\nat 180s check resets 1\nduration 320s\n");

        assertThat(ha.services())
                .allSatisfy(service -> assertThat(service.history().getLast())
                        .matches(last -> last.nodeId() != 0 && last.fromNanos() > 80 * HaSimulation.SECOND));
    }

    @Test
    void aRollingRestartAndClockStepsStopNothing() {
        HaSimulation ha = HaScripts.run(TWO_SERVICES + """
                at 60s ha 1 restarted
                at 90s ha 2 restarted
                at 120s ha 3 restarted
                at 170s clock 3 back by 1h
                at 190s clock 1 forward by 1h
                duration 320s
                """);

        assertThat(ha.resets()).isZero();
        assertThat(ha.services())
                .allSatisfy(service -> assertThat(service.history()).hasSize(1));
    }

    @Test
    void maintenanceMovesServicesAwayAndBack() {
        HaSimulation ha = HaScripts.run(TWO_SERVICES + """
                at 60s maintenance 3 on
                at 150s check service vm:100 on 1,2
                at 150s check service systemd:web.service on 1,2
                at 150s maintenance 3 off
                duration 240s
                """);

        assertThat(ha.services())
                .allSatisfy(service -> assertThat(service.nodeId()).hasValue(3));
    }

    @Test
    void servicesWaitForARebootButLeaveANodeThatIsShutDown() {
        HaSimulation ha = HaScripts.run(TWO_SERVICES + """
                at 60s reboot 3
                at 300s check service vm:100 on 3
                at 300s check service systemd:web.service on 3
                at 300s shutdown 3
                at 540s check service vm:100 on 1,2
                at 540s check service systemd:web.service on 1,2
                duration 540s
                """);

        assertThat(ha.resets()).isZero();
        assertThat(ha.services()).allMatch(service -> service.instances() == 3);
    }

    /** Both nodes have said that they do not run the unit, and after the partition each has a master that knows it. */
    @Test
    void neitherOfTwoQuorateHalvesPlacesANewUnit() {
        HaSimulation ha = HaScripts.run("""
                nodes 2
                quorum two_node: 1
                service vm:100 on 1
                service vm:101 on 2
                service systemd:web.service on 1 unmanaged
                at 20s service systemd:web.service crashes
                at 39s lrm 2 paused
                at 40s service systemd:web.service managed
                at 52s crm 1 paused
                at 52s crm 2 paused
                at 53s lrm 2 resumed
                at 58s partition 1 | 2
                at 59s crm 1 resumed
                at 59s crm 2 resumed
                duration 300s
                """);

        assertThat(ha.service("systemd:web.service").nodeId()).isEmpty();
    }

    /** Node 1 has made more changes during the partition, so its tree wins, and that tree knows of no recovery. */
    @Test
    void aRecoveryThatAMergeForgetsStartsNoSecondInstance() {
        HaSimulation ha = HaScripts.run("""
                nodes 2
                quorum two_node: 1
                service vm:100 on 1
                service vm:101 on 2
                at 1s ha 2 killed
                at 20s ha 2 started
                at 25s migrate vm:101 to 1
                at 70s partition 1 | 2
                at 300s kill 1
                at 301s confirm-off 1
                at 320s check service vm:100 on 2
                at 320s heal
                at 320s start 1
                duration 520s
                """);

        assertThat(ha.service("vm:100").nodeId()).hasValue(2);
        assertThat(ha.service("vm:100").instances()).isEqualTo(2);
    }

    @Test
    void twoNodesTakeOverOnlyAfterConfirmOff() {
        HaSimulation ha = HaScripts.run("""
                nodes 2
                quorum two_node: 1
                service vm:100 on 2
                at 60s kill 2
                at 400s check service vm:100 down
                at 400s confirm-off 2
                duration 410s
                """);

        assertThat(ha.service("vm:100").nodeId()).hasValue(1);
    }

    @Test
    void aContainerThatCannotMigrateRunsOnDuringAMaintenanceAndFailsOverAtAShutdown() {
        String script = """
                nodes 3
                ha shutdown migrate
                service ct:200 on 3
                at 50s service ct:200 unmovable
                at 60s maintenance 3 on
                at 130s check service ct:200 on 3
                at 420s shutdown 3
                at 560s check service ct:200 on 1,2
                duration 560s
                """;
        HaSimulation ha = HaScripts.run(script);

        assertThat(ha.service("ct:200").instances()).isEqualTo(3);
        assertThat(ha.resets()).isZero();
        String underProxmox =
                script.replace("ha shutdown", "ha proxmox\nha shutdown").replaceAll(".* check .*\n", "");
        assertThat(HaScripts.violated(HaScripts.parse(underProxmox))).isEqualTo("BoundedRecovery");
    }

    @Test
    void aVmThatCannotMigrateBlocksAShutdownUntilTheRepair() {
        HaSimulation ha = HaScripts.run("""
                nodes 3
                ha shutdown migrate
                service vm:100 on 3
                at 50s service vm:100 unmovable
                at 60s shutdown 3
                at 200s check service vm:100 on 3
                at 200s repair
                duration 200s
                """);

        assertThat(ha.service("vm:100").interruptions()).isZero();
        assertThat(ha.service("vm:100").history()).anyMatch(place -> place.nodeId() == 1 || place.nodeId() == 2);
    }
}
