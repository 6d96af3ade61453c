package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the scripts in {@code ha-schedules}, and enforces their comments {@code # right: RESULT}. No invariant may be violated, which is all
 * that {@code once} asks for. {@code undisturbed SID...} means that the services never stop, {@code continued SID...} that they run at the
 * end without having been started again, and {@code back SID T} that the service has been started again by second T.
 */
final class HaSchedulesTest {
    private static final Path FOLDER = Path.of("src/test/resources/ha-schedules");
    private static final String RIGHT = "# right: ";

    static List<Path> usual() throws IOException {
        return scriptsIn(FOLDER);
    }

    static List<Path> rare() throws IOException {
        return scriptsIn(FOLDER.resolve("soak"));
    }

    private static List<Path> scriptsIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("usual")
    void aScheduleHasItsRightResult(Path file) throws IOException {
        enforce(Files.readString(file));
    }

    @ParameterizedTest
    @MethodSource("rare")
    @Tag("soak")
    void aRareScheduleHasItsRightResult(Path file) throws IOException {
        enforce(Files.readString(file));
    }

    /** The seed decides whether the managers start before or after the ring has evicted the dead node. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void survivorsWithoutHeartbeatsRecoverWheneverTheirManagersStart(int seed) throws IOException {
        enforce("seed " + seed + "\n" + Files.readString(FOLDER.resolve("soak/closed-port-between-survivors.scn")));
    }

    /** One peer's answer restores the lease of node 3, which learns only later that the other peer's manager works too. */
    @Test
    void aSickNodeResumesNothingBecauseOnePeerAnswersLate() {
        assertThat(HaScripts.notes("""
                        ha leases
                        service vm:100 on 3 on-isolation freeze
                        service vm:101 on 3 on-isolation kill
                        at 58s leave 3
                        at 60s partition 1,2 | 3
                        at 123s heal
                        at 123s cut from 2 to 3
                        at 124200ms heal
                        duration 170s
                        """))
                .anyMatch(note -> note.contains("gives them up"))
                .doesNotContain("resumes vm:100");
    }

    /** The master would power off a node that cannot reset itself, if it took the wait for a surrender. */
    @Test
    void aNodeWhoseResumptionWaitsForItsManagerIsNotFenced() {
        assertThat(HaScripts.notes("""
                        ha leases
                        service systemd:web.service on 3
                        service vm:101 on 3 unpausable
                        at 40s partition 1,2 | 3
                        at 104s crash 3
                        at 105s heal
                        at 125s start 3
                        duration 150s
                        """))
                .contains("resumes systemd:web.service")
                .noneMatch(note -> note.contains("'fence'"));
    }

    /** Its guard answers and gives the service up at once, and the master's next round comes before the ring has merged. */
    @Test
    void aNodeThatWakesUpIsNotSwitchedOffBeforeItCanRejoin() {
        assertThat(HaScripts.notes("""
                        nodes 2
                        quorum two_node: 1
                        ha leases
                        ha fence-devices
                        service vm:100 on 1 unpausable
                        at 45s suspend 1 for 75500ms
                        duration 150s
                        """))
                .anyMatch(note -> note.contains("is back before it could be fenced"))
                .noneMatch(note -> note.contains("switched off"));
    }

    /** Nothing would switch it on again. */
    @ParameterizedTest
    @ValueSource(strings = {"ha shutdown migrate", "at 20s maintenance 2 on"})
    void aNodeThatRebootsInMaintenanceIsNotSwitchedOff(String cause) {
        assertThat(HaScripts.notes("""
                        nodes 2
                        quorum two_node: 1
                        ha leases
                        ha fence-devices
                        service vm:100 on 1
                        service vm:101 on 2
                        %s
                        at 0s failover-time 20
                        at 60s reboot 2
                        duration 150s
                        """.formatted(cause)))
                .anyMatch(note -> note.contains("reboot LRM"))
                .noneMatch(note -> note.contains("switched off"));
    }

    @Test
    void aNodeThatIsShutDownInMaintenanceCountsAsOffWithoutAFence() {
        assertThat(HaScripts.notes("""
                        nodes 2
                        quorum two_node: 1
                        ha leases
                        ha fence-devices
                        service vm:100 on 1
                        at 20s maintenance 2 on
                        at 60s shutdown 2
                        duration 150s
                        """))
                .containsOnlyOnce("crm: the fence device reports that node 'node2' is off")
                .noneMatch(note -> note.contains("'fence'"));
    }

    private static void enforce(String script) {
        HaSimulation ha = HaScripts.runTimed(script);

        assertThat(script.lines().filter(line -> line.startsWith(RIGHT)))
                .isNotEmpty()
                .allSatisfy(line ->
                        demand(ha, List.of(line.substring(RIGHT.length()).split(" "))));
        if (ha.files().hasWaitedForNewerFiles()) {
            // The managers must be safe on old files too, because an operator can end the wait.
            String overrides = ha.machines().stream()
                    .map(machine -> "at 0s files " + machine.nodeId() + " never-waits\n")
                    .collect(Collectors.joining());
            assertThat(HaScripts.runTimed(script + overrides).hasRunTwice()).isFalse();
        }
    }

    private static void demand(HaSimulation ha, List<String> words) {
        List<String> rest = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "once" -> assertThat(ha.hasRunTwice()).isFalse();
            case "undisturbed" ->
                rest.forEach(id -> assertThat(ha.service(id).history()).hasSize(1));
            case "continued" ->
                rest.forEach(id -> {
                    assertThat(ha.service(id).instances()).isOne();
                    assertThat(ha.service(id).nodeId()).isPresent();
                });
            case "back" ->
                assertThat(ha.service(rest.getFirst()).history().stream().skip(1))
                        .anyMatch(start ->
                                start.nodeId() != 0 && start.fromNanos() <= Long.parseLong(rest.getLast()) * SECOND);
            default -> throw new IllegalArgumentException("unknown result " + words);
        }
    }
}
