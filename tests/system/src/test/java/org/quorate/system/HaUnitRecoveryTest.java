package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How soon units with default options leave a node on which they keep crashing, and how close together those of a lost node start. */
@Tag("soak")
class HaUnitRecoveryTest extends HaLeaseTestBase {
    private static final String CRASHING = "crashing.service";
    private static final List<String> MANY = IntStream.rangeClosed(1, 20)
            .mapToObj(number -> "app" + number + ".service")
            .toList();

    private static final String CRASHING_UNIT = """
            [Service]
            ExecStart=/bin/bash -c 'bash /media/logging-service.sh %n & while sleep 4; do [ ! -e /etc/sick ] || exit 1; done'
            KillSignal=SIGKILL
            """;

    void units() throws IOException {
        threeNodes();
        log = HaTestService.install(room, MANY);
        Files.writeString(room.media().resolve(CRASHING), CRASHING_UNIT);
        nodes().forEach(node -> node.output("cp /media/" + CRASHING + " /etc/systemd/system"));
        one.output("ha-manager options " + DEFAULT_TIMES);
    }

    @Test
    @MachineTestStep(from = "units", to = "units")
    @Order(1)
    void aUnitThatKeepsCrashingOnOneNodeMoves() {
        String sid = "systemd:" + CRASHING;
        one.output("ha-manager add " + sid);
        awaitStarted(List.of(sid), nodes());
        awaitHa("the unit to write", () -> log.latest(CRASHING).isPresent());
        BootedMachine victim = nodeOf(CRASHING);
        Instant began = Instant.now();
        victim.output("touch /etc/sick");

        // By default, max_restart allows one more start on the same node.
        awaitHa("the third start", () -> log.runs().size() >= 3);
        assertThat(log.runs())
                .extracting(run -> named(run.node()).equals(victim))
                .containsExactly(true, true, false);
        note("  the unit runs elsewhere after "
                + secondsBetween(began, log.runs().getLast().first()) + " s");
        awaitStarted(List.of(sid), List.of(nodeOf(CRASHING)));
        assertThat(one.output("ha-manager status")).containsPattern(sid + ".*fail.*" + victim);
        assertThat(one.output("ha-manager explain " + sid)).containsPattern("fail.*" + victim);
        victim.output("rm /etc/sick");
    }

    @Test
    @MachineTestStep(from = "units")
    @Order(2)
    void twentyUnitsOfALostNodeStartTogether() {
        List<String> sids = MANY.stream().map(unit -> "systemd:" + unit).toList();
        sids.forEach(sid -> one.output("ha-manager add " + sid));
        one.output("ha-manager rules add node-affinity home --nodes " + two + " --resources " + String.join(",", sids));
        awaitStarted(sids, List.of(two));
        awaitLeases();

        two.pullThePlug();
        awaitHa(
                "all units to move",
                () -> MANY.stream().noneMatch(unit -> nodeOf(unit).equals(two)));
        List<Instant> starts = MANY.stream()
                .map(unit -> log.latest(unit).orElseThrow().first())
                .sorted()
                .toList();
        Duration spread = Duration.between(starts.getFirst(), starts.getLast());
        note("  the last of " + MANY.size() + " units starts " + spread.toMillis() + " ms after the first");
        // The goal is 5 s, which a busy machine may miss. Four workers that wait for the next round of 10 s need 20 s.
        assertThat(spread).isLessThan(Duration.ofSeconds(15));
    }
}
