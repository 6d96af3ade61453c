package org.quorate.simulation.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Has Spin search all states of the Promela models. */
@Tag("soak")
class ModelCheckTest {
    private static final Path MODELS = Path.of("src/test/resources/models");

    @BeforeAll
    static void needsSpin() {
        assumeTrue(
                Stream.of("spin", "gcc").allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "the packages spin and gcc are needed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lease.pml", "status-version.pml", "guard-memory.pml", "master-term.pml"})
    void noStateViolatesTheModel(String model, @TempDir Path work) throws Exception {
        String report = search(model, "UNBROKEN", work);
        assertThat(report).contains("errors: 0").doesNotContain("Search not completed", "depth too small");
        report.lines()
                .filter(line -> line.contains("states, stored"))
                .forEach(line -> System.out.println(model + line));
    }

    /** A {@code SHOW_} switch breaks no rule. It shows that the model is not safe merely because nothing ever happens. */
    @ParameterizedTest
    @CsvSource({
        "lease.pml, SHOW_TAKEOVER",
        "lease.pml, BREAK_DRIFT",
        "lease.pml, BREAK_THREE_TIMEOUTS",
        "lease.pml, BREAK_BARRIER",
        "lease.pml, BREAK_CONTINUITY",
        "lease.pml, BREAK_REQUEST_FIRST",
        "lease.pml, BREAK_ROUND_TRIP",
        "lease.pml, BREAK_ASSUMPTION",
        "lease.pml, BREAK_ASKED_UNTIL",
        "lease.pml, BREAK_DROP_FIRST",
        "lease.pml, BREAK_LATE_REPLY",
        "lease.pml, BREAK_GIVE_BACK",
        "lease.pml, BREAK_RESUMPTION",
        "status-version.pml, BREAK_ALL_ANSWERS",
        "status-version.pml, BREAK_EVERY_ROUND",
        "status-version.pml, BREAK_EXTENSION",
        "status-version.pml, BREAK_FRESH_REPORTS",
        "status-version.pml, BREAK_GAP",
        "status-version.pml, BREAK_GATE",
        "status-version.pml, BREAK_HOLDER",
        "status-version.pml, BREAK_INVENTORY",
        "status-version.pml, BREAK_OUTDATED",
        "status-version.pml, BREAK_REBUILD",
        "status-version.pml, BREAK_WAIT",
        "status-version.pml, SHOW_REBUILD",
        "guard-memory.pml, BREAK_BLOCKING_SET",
        "guard-memory.pml, BREAK_HEARING",
        "guard-memory.pml, BREAK_MEMORY",
        "guard-memory.pml, BREAK_MUTUAL_NEWS",
        "guard-memory.pml, SHOW_START",
        "master-term.pml, BREAK_DELETE_DRAFTS",
        "master-term.pml, BREAK_DRAFT_FIRST"
    })
    void aSwitchGivesACounterexample(String model, String name, @TempDir Path work) throws Exception {
        assertThat(search(model, name, work)).contains("assertion violated", "errors: 1");
    }

    private static String search(String model, String name, Path work) throws IOException, InterruptedException {
        Files.copy(MODELS.resolve(model), work.resolve(model));
        String _ = run(work, "spin", "-D" + name, "-a", model);
        String _ = run(work, "gcc", "-O1", "-w", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=2000", "-o", "pan", "pan.c");
        return run(work, work.resolve("pan").toString(), "-m2000000", "-w24", "-n");
    }

    private static String run(Path work, String... command) throws IOException, InterruptedException {
        Path log = work.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("%s ends", command[0])
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        assertThat(process.exitValue()).as("%s: %s", command[0], output).isZero();
        return output;
    }
}
