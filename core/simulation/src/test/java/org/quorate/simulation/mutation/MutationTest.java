package org.quorate.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulation.ShardPart;

/**
 * Tests that the invariants detect bugs. Each mutation puts a protocol bug into the core, which random faults must find
 * within a fixed number of seeds, or else the mutation's own scenario must. The test prints a table of the results (see
 * docs/internals/mutations.md).
 */
class MutationTest {
    private static final long FIRST_SEED = 1;

    private static final Path MUTATIONS = Path.of("src/test/resources/mutations");

    static Stream<Mutation> mutations() throws IOException {
        try (Stream<Path> files = Files.list(MUTATIONS)) {
            List<Mutation> all = files.sorted().map(Mutation::read).toList();
            String only = System.getProperty("quorate.mutation");
            return all.stream()
                    .filter(mutation -> only == null || mutation.name().contains(only));
        }
    }

    /** The mutants of HA and of the model of terms need hundreds of seeds or millions of states, so they are left to the soak. */
    static Stream<Mutation> quickOnes() throws IOException {
        boolean isChosen = System.getProperty("quorate.mutation") != null;
        return mutations()
                .filter(each -> isChosen || !(each.source().startsWith("core/ha") || each.runs() == Runs.TERMS));
    }

    static Stream<Mutation> ofThisShard() throws IOException {
        return ShardPart.of(mutations());
    }

    static Stream<Mutation> sample() throws IOException {
        return MutantSample.of(quickOnes(), "quorate.mutation");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void itFitsTheCode(Mutation mutation) throws IOException {
        String source = Files.readString(Path.of("../..").resolve(mutation.source()));
        assertThat(mutation.applyTo(source)).isNotEqualTo(source);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sample")
    void someAreFound(Mutation mutation, @TempDir Path work) throws Exception {
        assertFound(mutation, work);
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @MethodSource("ofThisShard")
    void allAreFound(Mutation mutation, @TempDir Path work) throws Exception {
        assertCorePassesScenario(mutation);
        assertFound(mutation, work);
    }

    private static void assertFound(Mutation mutation, Path work) throws Exception {
        Map<String, byte[]> mutated = MutantCompiler.compile(mutation, Path.of("../.."), work);
        if (!mutation.scripts().isEmpty()) {
            String found = MutantScript.firstFound(loadScripts(mutated), mutation.scripts());
            assertThat(found)
                    .as("%s: not found by its scenario", mutation.bug())
                    .isNotEmpty();
            System.out.printf("| %s | %s | scenario | %s |%n", mutation.name(), mutation.bug(), found);
            return;
        }
        LongFunction<String> core = mutation.runs().unmodified();
        LongFunction<String> mutant = load(mutated, mutation.runs().type);
        int seeds = mutation.runs().seeds;
        for (int i = 0; i < seeds; i++) {
            String found = mutant.apply(FIRST_SEED + i);
            if (!found.isEmpty()) {
                assertThat(core.apply(FIRST_SEED + i))
                        .as("the same seed without the mutation")
                        .isEmpty();
                System.out.printf("| %s | %s | %d | %s |%n", mutation.name(), mutation.bug(), i + 1, found);
                return;
            }
        }
        assertThat(mutation.name())
                .as("%s: not found by %d seeds from %d on", mutation.bug(), seeds, FIRST_SEED)
                .isEmpty();
    }

    /** NoSplitBrain excuses a node that waits for its dead QDevice, but only for the device's {@code sync_timeout}. */
    @Test
    void aWaitForTheDeviceIsExcusedOnlyUntilItsTimeout(@TempDir Path work) throws Exception {
        Mutation longWait = new Mutation(
                "device-awaited-too-long",
                "a new ring waits for the QDevice for twice its sync_timeout",
                Path.of("core/services/src/main/java/org/quorate/services/votequorum/QuorumDevice.java"),
                List.of(new Mutation.Change(
                        "timer.start(settings.deviceSyncTimeoutMs", "timer.start(2L * settings.deviceSyncTimeoutMs")),
                Runs.of(List.of()),
                List.of("""
                        nodes 2
                        traffic none
                        totem token: 1000
                        quorum device.model: net
                        quorum device.votes: 1
                        quorum device.sync_timeout: 60000
                        quorum device.net.host: first
                        quorum device.net.algorithm: ffsplit
                        at 40s device 1 lost
                        at 40s partition 1 | 2
                        at 95s check quorate 1,2
                        duration 150s
                        """));
        assertCorePassesScenario(longWait);

        UnaryOperator<String> mutant = loadScripts(MutantCompiler.compile(longWait, Path.of("../.."), work));

        assertThat(MutantScript.firstFound(mutant, longWait.scripts())).contains("NoSplitBrain");
    }

    @Test
    void theLoaderItselfBreaksNothing() throws Exception {
        assertThat(load(Map.of(), MutantRun.class).apply(FIRST_SEED)).isEmpty();
        assertThat(load(Map.of(), MutantFilesRun.class).apply(FIRST_SEED)).isEmpty();
    }

    /** The unmodified core passes all seeds of the search. */
    @Tag("soak")
    @Test
    void theCoreItselfPasses() throws Exception {
        for (Runs runs : Runs.values()) {
            LongFunction<String> core = runs.unmodified();
            for (int i = 0; i < runs.seeds; i++) {
                assertThat(core.apply(FIRST_SEED + i))
                        .as("%s, seed %d", runs, FIRST_SEED + i)
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("quickOnes")
    void theCoreItselfPassesItsScenario(Mutation mutation) {
        assertCorePassesScenario(mutation);
    }

    private static void assertCorePassesScenario(Mutation mutation) {
        for (String script : mutation.scripts()) {
            assertThat(new MutantScript().apply(script)).as(mutation.name()).isEmpty();
        }
    }

    @SuppressWarnings("unchecked") // The cast is safe: it is a known class of this package, loaded again.
    private static UnaryOperator<String> loadScripts(Map<String, byte[]> mutated) throws ReflectiveOperationException {
        MutantLoader loader = new MutantLoader(MutationTest.class.getClassLoader(), mutated);
        return (UnaryOperator<String>)
                loader.loadClass(MutantScript.class.getName()).getConstructor().newInstance();
    }

    @SuppressWarnings("unchecked") // The cast is safe: it is a known class of this package, loaded again.
    private static LongFunction<String> load(Map<String, byte[]> mutated, Class<? extends LongFunction<String>> run)
            throws ReflectiveOperationException {
        MutantLoader loader = new MutantLoader(MutationTest.class.getClassLoader(), mutated);
        return (LongFunction<String>)
                loader.loadClass(run.getName()).getConstructor().newInstance();
    }
}
