package org.quorate.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulation.RandomTestSeeds;

/**
 * Tests the bugs that have broken clusters before. Each scenario violates the named invariant on a variant of the core
 * that has the bug, and passes on the real core. docs/internals/known-failures.md describes the failures.
 */
class KnownFailuresTest {
    private static final Path FAILURES = Path.of("src/test/resources/known-failures");

    static Stream<KnownFailure> failures() throws IOException {
        try (Stream<Path> files = Files.list(FAILURES)) {
            List<KnownFailure> all = files.sorted().map(KnownFailure::read).toList();
            String only = System.getProperty("quorate.failure");
            return all.stream().filter(failure -> only == null || failure.name().contains(only));
        }
    }

    static Stream<KnownFailure> sample() throws IOException {
        return MutantSample.of(failures(), "quorate.failure");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failures")
    void ourCorePassesAndTheBugFitsIt(KnownFailure failure) throws IOException {
        for (String script : failure.broken().scripts()) {
            assertThat(new MutantScript().apply(script)).as(failure.failure()).isEmpty();
        }
        String source =
                Files.readString(Path.of("../..").resolve(failure.broken().source()));
        assertThat(failure.broken().applyTo(source)).isNotEqualTo(source);
    }

    static LongStream newSeeds() {
        return RandomTestSeeds.of(Integer.getInteger("quorate.seeds", 4));
    }

    /** The seed in the file is one with which the injected bug does harm. The real core must pass with every seed. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("newSeeds")
    void replayedPacketsKeepNoNodeOutOfTheRing(long seed) {
        System.out.println("replayed packets: -Dquorate.seed=" + seed);
        Mutation replay = Mutation.read(FAILURES.resolve("replayed-packets.txt"));
        String script = replay.scripts().getFirst().replaceFirst("(?m)^seed \\d+$", "seed " + seed);

        assertThat(new MutantScript().apply(script)).as("seed %d", seed).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sample")
    void someBrokenCoresFail(KnownFailure failure, @TempDir Path work) throws Exception {
        assertBrokenCoreFails(failure, work);
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @MethodSource("failures")
    void allBrokenCoresFail(KnownFailure failure, @TempDir Path work) throws Exception {
        assertBrokenCoreFails(failure, work);
    }

    private static void assertBrokenCoreFails(KnownFailure failure, Path work) throws Exception {
        UnaryOperator<String> broken = load(MutantCompiler.compile(failure.broken(), Path.of("../.."), work));
        String found = MutantScript.firstFound(broken, failure.broken().scripts());

        assertThat(found).as(failure.broken().bug()).startsWith(failure.foundBy() + ": ");
        System.out.printf("| %s | %s | %s |%n", failure.name(), failure.broken().bug(), found);
    }

    @SuppressWarnings("unchecked") // The cast is safe: it is a known class of this package, loaded again.
    private static UnaryOperator<String> load(Map<String, byte[]> mutated) throws ReflectiveOperationException {
        MutantLoader loader = new MutantLoader(KnownFailuresTest.class.getClassLoader(), mutated);
        return (UnaryOperator<String>)
                loader.loadClass(MutantScript.class.getName()).getConstructor().newInstance();
    }
}
