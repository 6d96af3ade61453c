package org.quorate.simulation.ha;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulation.scenario.DifferentialRun;

/** Shows that the comparison with Proxmox's policy notices harm, and that each of its exceptions is needed. */
final class DifferentialTest {
    private static final String GUEST = "ha leases\nservice vm:100 on 3\n";

    /** Elects node 2 under Quorate's policy, and node 3 under Proxmox's. */
    private static final String DIFFERENT_MASTERS = GUEST + """
            service vm:101 on 3
            service vm:102 on 1
            ha shutdown migrate
            crypto none none
            totem config_version: 1
            seed 882399329
            duration 200s
            """;

    private static final String FOUR_NODES = """
            nodes 4
            crypto none none
            totem config_version: 1
            ha leases
            ha locks wall-clock
            ha shutdown migrate
            service vm:101 on 4 unpausable
            service vm:102 on 1 on-isolation kill
            service vm:103 on 3 unmanaged
            seed 66762824
            duration 190s
            """;

    private static String scriptOf(UnsafeSchedule kind) throws IOException {
        return Files.readString(Path.of(
                "src/test/resources/unsafe-schedules",
                kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".scn"));
    }

    @ParameterizedTest
    @EnumSource
    void proxmoxRunsAServiceTwiceWhereQuorateDoesNot(UnsafeSchedule kind) throws IOException {
        String script = scriptOf(kind);

        assertThat(HaScripts.runsTwiceUnderProxmox(HaScripts.parse(script))).isTrue();
        assertThat(HaScripts.run(script).hazards().seen()).contains(kind);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SUSPENDED_NODE")
    void locksAreSafeToo(UnsafeSchedule kind) throws IOException {
        // Only guards can tell a cold start.
        String locks = kind == UnsafeSchedule.COLD_START ? "ha leases\nat 0s failover-time off\n" : "";
        assertThat(HaScripts.violated(HaScripts.parse(scriptOf(kind).replace("ha leases\n", locks))))
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill 3", "partition 1,2 | 3", "cut\nat 105s heal", "system-disk 3 fails"})
    void anOrdinaryFaultIsOfNoUnsafeKind(String fault) {
        String script = GUEST + "at 60s " + fault + "\nduration 170s\n";

        assertThat(HaScripts.compare(script).exception()).isEmpty();
        assertThat(HaScripts.run(script).hazards().seen()).isEmpty();
    }

    /** Only the usual wait of a cold start remains. Without a witness, no guest would start. */
    @Test
    void oneOfTwoNodesThatBootsAloneHasNoExcuseForWaitingForItsPeer() throws IOException {
        String script = Files.readString(Path.of("src/test/resources/ha-schedules/blackout-one-returns.scn"));

        assertThat(HaScripts.run(script).hazards().seen()).containsExactly(UnsafeSchedule.COLD_START);
        assertThat(HaScripts.compare(script).exception()).isNotEqualTo(Optional.of(UnsafeSchedule.MOVED_DEVICE_VOTE));
        assertThat(HaScripts.run(script + "at 0s qnetd 1 disk unused\n")
                        .hazards()
                        .seen())
                .contains(UnsafeSchedule.MOVED_DEVICE_VOTE);
    }

    @Test
    void aPausedGuestIsNotResumedJustBeforeItsSickNodeGivesItUp() {
        assertThat(HaScripts.compare("""
                        ha leases
                        service vm:100 on 3 on-isolation freeze
                        service vm:101 on 3 on-isolation kill
                        at 58s leave 3
                        at 60s partition 1,2 | 3
                        at 123s heal
                        duration 180s
                        """).exception()).isEmpty();
    }

    /** Without the manager of node 3, only its guard can complete a majority of the four votes by which node 4 counts. */
    @Test
    void theGuestOfARemovedNodeIsRecoveredWhileAnotherManagerIsDown() {
        assertThat(HaScripts.compare(FOUR_NODES + "at 41s delnode 4 by-hand\nat 60s ha 3 killed\n")
                        .exception())
                .isEmpty();
    }

    /** The others cannot tell whether the node guards such a guest. If it does not, Proxmox's policy runs the guest twice. */
    @Test
    void aGuestThatIsAddedAfterItsNodeWasRemovedByHandIsUnguarded() {
        String script = "ha leases\nduration 320s\nat 60s delnode 3 by-hand\nat 76s service vm:100 managed\n";

        assertThat(HaScripts.runsTwiceUnderProxmox(HaScripts.parse("service vm:100 on 3 unmanaged\n" + script)))
                .isTrue();
        assertThat(HaScripts.compare("service vm:100 on 3\n" + script + "at 74s service vm:100 ignored\n")
                        .exception())
                .contains(UnsafeSchedule.UNGUARDED_NODE);
    }

    /** After the step of the clock, Proxmox's policy starts the guest a second time, before the watchdog ends the first instance. */
    @Test
    void theResetOfAGuestThatRunsTwiceIsAnInterruptionToo() throws IOException {
        String script = scriptOf(UnsafeSchedule.CLOCK_STEP).replace("vm:101 on 3", "vm:101 on 3 on-isolation reset");

        assertThat(HaScripts.compare(script).exception()).contains(UnsafeSchedule.CLOCK_STEP);
    }

    /** Node 4 has changed to a lock. Node 1 has never seen that lock, so as master or as its timekeeper it would begin the wait again. */
    @Test
    void aNodeThatRejoinsDelaysNoRecovery() {
        String script = FOUR_NODES + "at 46331ms delnode 4 by-hand\nat 80944ms partition 1 | 2,3,4\nat 148495ms heal\n";

        assertThat(HaScripts.compare(script).exception()).isEmpty();
        assertThat(HaScripts.notes(script)).noneMatch(note -> note.contains("replacing the master"));
    }

    @ParameterizedTest
    @CsvSource({"cut, heal, vm:100 is interrupted", "mux 3 paused, mux 3 resumed, node 3 is reset"})
    void thePriceOfAShortFailoverTimeIsNoticed(String fault, String cure, String harm) {
        assertThatThrownBy(
                        () -> HaScripts.compare(GUEST + "at 0s failover-time 20\nat 60s " + fault + "\nat 68s " + cure))
                .hasMessageContainingAll("NoMoreHarmThanProxmox", harm);
    }

    @Test
    void aGuardThatHangsDuringAShutdownResetsTheNodeUnderBothPolicies() {
        DifferentialRun.Outcome outcome = HaScripts.compare("""
                nodes 1
                ha leases
                service vm:100 on 1
                at 52s reboot 1
                at 55s mux 1 paused
                duration 230s
                """);

        assertThat(outcome.exception()).isEmpty();
        assertThat(outcome.omitted()).isEmpty();
    }

    @Test
    void aLaterRecoveryIsNoticedAndNamesItsException() {
        assertThat(HaScripts.compare("nodes 2\nquorum two_node: 1\nha leases\nservice vm:100 on 2\nat 60s kill 2\n")
                        .exception())
                .contains(UnsafeSchedule.TWO_NODE);
    }

    @Test
    void aFaultThatWouldHitOnlyOneRunIsLeftOut() {
        assertThat(HaScripts.compare(GUEST + "at 60s kill 3\nat 165s service vm:100 crashes\nat 166s start 3\n")
                        .omitted())
                .extracting(step -> step.action().text())
                .containsExactly("service vm:100 crashes");
    }

    @ParameterizedTest
    @CsvSource({
        "crm 2 paused, 55, service vm:100 crashes, 1",
        "service vm:100 crashes, 52, crm 2 paused, 1",
        "crm 2 paused, 90, service vm:100 crashes, 0",
        "crm 1 paused, 55, service vm:100 crashes, 0",
        "crm 3 paused, 55, service vm:100 crashes, 0"
    })
    void aFaultIsLeftOutWhereTheElectionWouldDecide(String first, int seconds, String second, int omitted) {
        DifferentialRun.Outcome outcome =
                HaScripts.compare(DIFFERENT_MASTERS + "at 51s %s\nat %ds %s\n".formatted(first, seconds, second));

        assertThat(outcome.exception()).isEmpty();
        assertThat(outcome.omitted()).hasSize(omitted);
    }

    @Test
    void aGuestThatCrashesUnderAHungMasterIsBackSoonerThanUnderProxmox() {
        String crash = "at 55s service vm:100 crashes\n";
        HaSimulation ours = HaScripts.run(DIFFERENT_MASTERS + "at 51s crm 2 paused\n" + crash);
        HaSimulation theirs =
                HaScripts.run(DIFFERENT_MASTERS.replace("ha leases", "ha proxmox") + "at 51s crm 3 paused\n" + crash);

        assertThat(restartNanos(ours)).isLessThan(restartNanos(theirs) - 60 * HaSimulation.SECOND);
    }

    /** These are the two outcomes of disarm-race.pml. Proxmox's policy elects node 1 with this seed. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aGuestThatDiesBeforeADisarmReturnsUnderProxmoxOnlyIfItsNodeWasTheMaster(int node, boolean returns) {
        String script = """
                crypto none none
                totem config_version: 1
                ha leases
                ha shutdown migrate
                service vm:101 on %1$d
                service vm:103 on 3
                seed 970020001
                at 48829ms kill %1$d
                at 52078ms disarm freeze
                at 62142ms start %1$d
                duration 200s
                """.formatted(node);

        HaSimulation theirs = HaScripts.run(script.replace("ha leases", "ha proxmox"));
        assertThat(theirs.service("vm:101").nodeId().isPresent()).isEqualTo(returns);
        assertThat(HaScripts.run(script).service("vm:101").nodeId()).isEmpty();
        assertThat(HaScripts.compare(script).exception()).isEmpty();
    }

    /** The LRM has answered the last order of the master, which hangs and has a lock. */
    @Test
    void aGuestThatDiedInAnOutageOfItsNodeNeedsNoNewOrder() {
        assertThat(HaScripts.compare("""
                nodes 4
                crypto none none
                totem config_version: 1
                nodelist 1,2,3 of 1,2,3
                ha shutdown migrate
                ha leases
                service vm:101 on 3 unpausable
                service vm:102 on 3 unmanaged unpausable
                service vm:103 on 1 on-isolation reset unpausable
                seed 437000300
                at 54001ms addnode 4
                at 62743ms mount 1 hangs
                at 63367ms system-disk 3 fails
                at 107898ms files 3 started
                duration 130s
                """).exception()).isEmpty();
    }

    /** The nodes cannot see whether a removed machine runs a unit, so no master can avoid a second instance without waiting forever. */
    @Test
    void aUnitOnARemovedMachineMakesNoDifferenceToTheCluster() {
        assertThat(afterAddingAUnit(true)).isEqualTo(afterAddingAUnit(false));
    }

    /** Returns the moment at which the cluster starts the unit, and the status that its master has written by then. */
    private static List<Object> afterAddingAUnit(boolean runsOnRemovedMachine) {
        String setup = """
                nodes 3
                totem config_version: 1
                ha leases
                service vm:101 on 1
                service systemd:web.service on 3 unmanaged
                """;
        return ObservedCluster.with(setup, observed -> {
            ModelService unit = observed.ha().service("systemd:web.service");
            observed.ha().beReference();
            observed.runFor(45_000);
            observed.take("delnode 3 by-hand");
            observed.runFor(30_000);
            assertThat(unit.nodeId()).as("the operator has ended it").isEmpty();
            if (runsOnRemovedMachine) {
                unit.startOn(observed.ha().machine(3));
            }

            observed.take("service systemd:web.service managed");
            observed.await("a node starts the unit", () -> unit.nodeId().orElse(3) != 3);
            assertThat(observed.hasRunTwice()).isEqualTo(runsOnRemovedMachine);
            return List.of(
                    unit.changedNanos(), requireNonNull(observed.ha().machine(1).peek("ha/manager_status")));
        });
    }

    private static long restartNanos(HaSimulation run) {
        return run.service("vm:100").history().get(2).fromNanos();
    }

    @Test
    void aFaultIsLeftOutWhileOnlyOneRunHasItsWatchdogOpen() {
        assertThat(HaScripts.compare(GUEST + "at 60s ha 3 restarted\nat 84s mux 3 killed\n")
                        .omitted())
                .extracting(step -> step.action().text())
                .containsExactly("mux 3 killed");
    }
}
