package org.quorate.simulation.lease;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulation.ShardPart;
import org.quorate.simulation.Spin;

/** Has Spin search all states of the Promela models of HA. */
@Tag("soak")
class ModelCheckTest {
    @BeforeAll
    static void needsSpin() {
        Spin.assumeInstalled();
    }

    static Stream<String> models() {
        return ShardPart.of(Stream.of(
                "lease.pml",
                "status-version.pml",
                "guard-memory.pml",
                "master-term.pml",
                "removed-node.pml",
                "disarm-race.pml"));
    }

    @ParameterizedTest
    @MethodSource("models")
    void noStateViolatesTheModel(String model, @TempDir Path work) throws Exception {
        Spin.assertHolds(work, model);
    }

    static Stream<Arguments> switches() {
        return ShardPart.of(Stream.of(
                Arguments.of("lease.pml", "SHOW_TAKEOVER"),
                Arguments.of("lease.pml", "BREAK_DRIFT"),
                Arguments.of("lease.pml", "BREAK_THREE_TIMEOUTS"),
                Arguments.of("lease.pml", "BREAK_BARRIER"),
                Arguments.of("lease.pml", "BREAK_CONTINUITY"),
                Arguments.of("lease.pml", "BREAK_REQUEST_FIRST"),
                Arguments.of("lease.pml", "BREAK_ROUND_TRIP"),
                Arguments.of("lease.pml", "BREAK_ASSUMPTION"),
                Arguments.of("lease.pml", "BREAK_ASKED_UNTIL"),
                Arguments.of("lease.pml", "BREAK_DROP_FIRST"),
                Arguments.of("lease.pml", "BREAK_LATE_REPLY"),
                Arguments.of("lease.pml", "BREAK_GIVE_BACK"),
                Arguments.of("lease.pml", "BREAK_RESUMPTION"),
                Arguments.of("status-version.pml", "BREAK_ALL_ANSWERS"),
                Arguments.of("status-version.pml", "BREAK_EVERY_ROUND"),
                Arguments.of("status-version.pml", "BREAK_EXTENSION"),
                Arguments.of("status-version.pml", "BREAK_FRESH_REPORTS"),
                Arguments.of("status-version.pml", "BREAK_GAP"),
                Arguments.of("status-version.pml", "BREAK_GATE"),
                Arguments.of("status-version.pml", "BREAK_HOLDER"),
                Arguments.of("status-version.pml", "BREAK_INVENTORY"),
                Arguments.of("status-version.pml", "BREAK_OUTDATED"),
                Arguments.of("status-version.pml", "BREAK_REBUILD"),
                Arguments.of("status-version.pml", "BREAK_WAIT"),
                Arguments.of("status-version.pml", "SHOW_REBUILD"),
                Arguments.of("guard-memory.pml", "BREAK_BLOCKING_SET"),
                Arguments.of("guard-memory.pml", "BREAK_HEARING"),
                Arguments.of("guard-memory.pml", "BREAK_MEMORY"),
                Arguments.of("guard-memory.pml", "BREAK_MUTUAL_NEWS"),
                Arguments.of("guard-memory.pml", "SHOW_START"),
                Arguments.of("master-term.pml", "BREAK_DELETE_DRAFTS"),
                Arguments.of("master-term.pml", "BREAK_DRAFT_FIRST"),
                Arguments.of("removed-node.pml", "BREAK_OLD_VOTES"),
                Arguments.of("removed-node.pml", "BREAK_RECORD"),
                Arguments.of("removed-node.pml", "BREAK_SILENT_GUARD"),
                Arguments.of("removed-node.pml", "SHOW_TAKEOVER"),
                Arguments.of("disarm-race.pml", "BREAK_PROTECT_FIRST"),
                Arguments.of("disarm-race.pml", "SHOW_DEAD_MASTER"),
                Arguments.of("disarm-race.pml", "SHOW_SURVIVING_MASTER")));
    }

    /** A {@code SHOW_} switch breaks no rule. It shows that the model is not safe merely because nothing ever happens. */
    @ParameterizedTest
    @MethodSource("switches")
    void aSwitchGivesACounterexample(String model, String name, @TempDir Path work) throws Exception {
        Spin.assertViolated(work, model, name);
    }
}
