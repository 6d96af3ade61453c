package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator expects of leases. Each fault begins at 40 s, when the services have settled. */
final class LeaseFailoverTest {
    private static final String GUEST = "vm:100";
    private static final String UNIT = "systemd:web.service";
    private static final String MANAGER_PAUSED = "lrm N paused\nat 40s crm N paused";

    private static final String QDEVICE = """
            nodes 2
            quorum device.model: net
            quorum device.votes: 1
            quorum device.net.host: first
            quorum device.net.algorithm: ffsplit
            """;

    /** Declares a guest that is killed and a unit that is paused, with a failover time of 20 s. */
    private static String servicesOn(int node) {
        return patientServicesOn(node) + "at 0s failover-time 20\n";
    }

    /** Declares the same services with the default failover time. */
    private static String patientServicesOn(int node) {
        return """
                ha leases
                service vm:100 on %d unpausable
                service systemd:web.service on %d on-isolation freeze
                """.formatted(node, node);
    }

    /** Returns a step for each of these nodes, whose number replaces the {@code N}. */
    private static String onEach(String step, String nodes) {
        StringBuilder steps = new StringBuilder();
        nodes.chars()
                .forEach(node -> steps.append(step.replace('N', (char) node)).append('\n'));
        return steps.toString();
    }

    private static void assertRunElsewhereBy(HaSimulation ha, int formerNode, int seconds) {
        assertThat(ha.services()).allSatisfy(service -> {
            assertThat(service.history().getLast().nodeId()).isNotIn(0, formerNode);
            assertThat(service.history().getLast().fromNanos()).isLessThan(seconds * HaSimulation.SECOND);
        });
    }

    private static void assertUndisturbed(HaSimulation ha) {
        assertThat(ha.resets()).isZero();
        assertThat(ha.services())
                .allSatisfy(service -> assertThat(service.history()).hasSize(1));
    }

    /** One of the nodes is the master. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void servicesStartWithin20SecondsOfAPowerLoss(int node) {
        assertRunElsewhereBy(
                HaScripts.runTimed(servicesOn(node) + "at 40s kill " + node + "\nduration 60s\n"), node, 60);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anIsolatedNodeLosesItsServicesWithoutAResetAndRejoins(int node) {
        HaSimulation ha = HaScripts.runTimed(servicesOn(node) + """
                at 40s cut from N
                at 40s cut to N
                at 65s heal
                at 75s migrate systemd:web.service to N
                at 100s check service systemd:web.service on N
                duration 100s
                """.replace("N", String.valueOf(node)));

        assertThat(ha.resets()).isZero();
        assertThat(ha.services())
                .allSatisfy(service -> assertThat(service.history().get(2).fromNanos())
                        .isBetween(40 * HaSimulation.SECOND, 60 * HaSimulation.SECOND));
        assertThat(ha.service(UNIT).instances()).isEqualTo(3);
    }

    @Test
    void afterAnOutageOfTheWholeNetworkPausedServicesContinueAndKilledOnesStartAgain() {
        HaSimulation ha = HaScripts.run(servicesOn(3) + """
                at 40s cut
                at 160s heal
                at 190s check service vm:100 on 3
                at 190s check service systemd:web.service on 3
                duration 190s
                """);

        assertThat(ha.resets()).isZero();
        assertThat(ha.service(GUEST).instances()).isEqualTo(2);
        assertThat(ha.service(UNIT).instances()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash N", "pause N", "files N killed", "files N paused", "ha N killed", MANAGER_PAUSED})
    void aDaemonThatFailsOnAllNodesForFiveMinutesInterruptsNothing(String fault) {
        assertOutageInterruptsNothing(fault, "123");
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash N", "pause N", "files N killed", "files N paused", "ha N killed", MANAGER_PAUSED})
    @Tag("soak")
    void aDaemonThatFailsOnOneNodeForFiveMinutesInterruptsNothing(String fault) {
        assertOutageInterruptsNothing(fault, "1");
        assertOutageInterruptsNothing(fault, "2");
        assertOutageInterruptsNothing(fault, "3");
    }

    private static void assertOutageInterruptsNothing(String fault, String nodes) {
        assertUndisturbed(
                HaScripts.run(servicesOn(3) + onEach("at 40s " + fault, nodes) + "at 340s repair\nduration 380s\n"));
    }

    @Test
    void servicesRunOnWithoutAnyOtherDaemonThanTheGuards() {
        String faults = onEach("at 40s ha N killed\nat 40s files N killed\nat 40s crash N", "13")
                + onEach("at 40s " + MANAGER_PAUSED + "\nat 40s files N paused\nat 40s pause N", "2");

        assertUndisturbed(HaScripts.run(servicesOn(3) + faults + "at 190s repair\nduration 230s\n"));
    }

    @Test
    void byDefaultANodeWithoutPmxcfsGivesUpAllItsServicesWhenOneDies() {
        HaSimulation ha = HaScripts.run(patientServicesOn(3) + """
                at 40s files 3 killed
                at 41s service systemd:web.service crashes
                duration 140s
                """);

        assertRunElsewhereBy(ha, 3, 140);
        assertThat(ha.resets()).isZero();
    }

    @Test
    void upgradesAndChangesOfTheFailoverTimeInterruptNothing() {
        assertUndisturbed(
                HaScripts.run(servicesOn(3) + onEach("at 40s guard N upgraded\nat 50s ha N restarted", "123") + """
                at 65s failover-time 60
                at 80s failover-time off
                at 105s failover-time 15
                at 130s guard 3 restarted
                duration 170s
                """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mux 3 paused", "mux 3 killed", "containment 3 takes 20s\nat 40s partition 1,2 | 3"})
    void aNodeWhoseGuardFailsIsResetBeforeItsServicesStartElsewhere(String fault) {
        HaSimulation ha = HaScripts.run(servicesOn(3) + "at 40s " + fault + "\nat 57s check resets 1\nduration 65s\n");

        assertRunElsewhereBy(ha, 3, 65);
    }

    @Test
    void aServiceThatCannotBeContainedResetsItsNode() {
        HaSimulation ha = HaScripts.runTimed("""
                ha leases
                service vm:100 on 3 on-isolation reset
                at 0s failover-time 20
                at 40s partition 1,2 | 3
                at 57s check resets 1
                duration 60s
                """);

        assertRunElsewhereBy(ha, 3, 60);
    }

    @Test
    void singleInstanceCatchesAWatchdogThatIsLateForALease() {
        assertThat(HaScripts.violated(HaScripts.parse(servicesOn(3)
                        + "at 1s watchdog 3 late by 1m\nat 40s mux 3 paused\nat 40s partition 1,2 | 3\n")))
                .isEqualTo("SingleInstance");
    }

    @Test
    void oneNodeWithoutAGuardKeepsTheClusterOnLocks() {
        HaSimulation ha = HaScripts.run(servicesOn(3) + """
                ha no-guard 1
                at 40s partition 1,2 | 3
                at 130s check resets 1
                at 130s check service vm:100 down
                duration 240s
                """);

        assertRunElsewhereBy(ha, 3, 240);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void twoNodesWithAQdeviceFailOverByLease(int node) {
        assertRunElsewhereBy(
                HaScripts.runTimed(QDEVICE + servicesOn(node) + "at 40s kill " + node + "\nduration 72s\n"), node, 72);
    }

    @Test
    void afterACutTheNodeWithTheVoteRunsTheServices() {
        assertUndisturbed(HaScripts.runTimed(QDEVICE + servicesOn(1) + "at 40s partition 1 | 2\nduration 100s\n"));

        HaSimulation ha = HaScripts.runTimed(QDEVICE + servicesOn(2) + "at 40s partition 1 | 2\nduration 72s\n");
        assertRunElsewhereBy(ha, 2, 72);
        assertThat(ha.resets()).isZero();
    }

    /** Node 2 gets the vote with files in which the services are still its own, while node 1 runs them. */
    @Test
    void aVoteThatMovesToANodeWithOldFilesStartsNoSecondInstance() {
        HaSimulation ha = HaScripts.run(QDEVICE + servicesOn(2) + """
                at 40s partition 1 | 2
                at 80s check service vm:100 on 1
                at 80s files 2 never-waits
                at 80s qnetd 1 cut from 1
                at 200s check service vm:100 down
                duration 230s
                """);

        assertRunElsewhereBy(ha, 1, 230);
        assertThat(ha.service(UNIT).instances()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill 2", "partition 1 | 2"})
    void twoNodesWithFenceDevicesFailOverByPower(String fault) {
        HaSimulation ha = HaScripts.run("nodes 2\nquorum two_node: 1\nha fence-devices\n" + servicesOn(2)
                + "service vm:101 on 1\nservice vm:102 on 1\nat 40s " + fault + "\nduration 65s\n");

        assertRunElsewhereBy(ha, 2, 65);
    }

    /** The old master continues with a status in which node 3 still has the services. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReplacedMasterThatWasPausedBeforeItsRenameChangesNothing(int rename) {
        HaSimulation ha = HaScripts.run(servicesOn(3) + """
                at 1s ha 2 killed
                at 1s ha 3 killed
                at 12s ha 2 started
                at 12s ha 3 started
                at 45s crm 1 pauses before rename %d
                at 95s kill 3
                at 116s check service vm:100 on 1,2
                at 120s start 3
                at 120s crm 1 resumed
                duration 160s
                """.formatted(rename));

        assertRunElsewhereBy(ha, 3, 116);
        assertThat(ha.resets()).isZero();
    }

    @Test
    void aWholeClusterShutsDownAndReturnsWithoutAFailover() {
        HaSimulation ha = HaScripts.run(servicesOn(3) + """
                at 40s shutdown-cluster
                at 75s check service vm:100 down
                at 80s start 1
                at 80s start 2
                at 170s check service vm:100 down
                at 170s start 3
                at 205s check service vm:100 on 3
                at 205s check service systemd:web.service on 3
                duration 205s
                """);

        assertThat(ha.resets()).isZero();
        assertThat(ha.services())
                .allSatisfy(service -> assertThat(service.instances()).isEqualTo(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void afterAShutdownEitherOfTwoNodesRunsItsServicesWithTheWitness(int node) {
        HaSimulation ha = HaScripts.run(QDEVICE + patientServicesOn(node) + """
                at 40s shutdown-cluster
                at 110s check service vm:100 down
                at 110s qnetd 1 lost
                at 115s qnetd 1 started
                at 115s start N
                at 300s check service vm:100 on N
                at 300s check service systemd:web.service on N
                duration 300s
                """.replace("N", String.valueOf(node)));

        assertThat(ha.resets()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void byDefaultServicesStartWithin100SecondsOfAPowerLoss(int node) {
        assertRunElsewhereBy(
                HaScripts.runTimed(patientServicesOn(node) + "at 40s kill " + node + "\nduration 140s\n"), node, 140);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void byDefaultTwoNodesWithAQdeviceFailOverWithin100Seconds(int node) {
        assertRunElsewhereBy(
                HaScripts.runTimed(QDEVICE + patientServicesOn(node) + "at 40s kill " + node + "\nduration 140s\n"),
                node,
                140);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"partition 1,2 | 3; 0", "mux 3 paused; 1", "mux 3 killed; 1"})
    void byDefaultOnlyAFailedGuardCostsAReset(String fault, int resets) {
        HaSimulation ha = HaScripts.runTimed(
                patientServicesOn(3) + "at 40s " + fault + "\nat 52s partition 1,2 | 3\nduration 152s\n");

        assertRunElsewhereBy(ha, 3, 152);
        assertThat(ha.resets()).isEqualTo(resets);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash N", "files N killed", MANAGER_PAUSED})
    void byDefaultADaemonThatFailsOnAllNodesInterruptsNothing(String fault) {
        assertUndisturbed(HaScripts.run(
                patientServicesOn(3) + onEach("at 40s " + fault, "123") + "at 200s repair\nduration 240s\n"));
    }
}
