package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.system.PmxcfsNode;

/**
 * Runs rounds on a cluster and checks each when it ends, so that neither the history nor the tree grows with the length of a test. The
 * files of a round must also survive the next round unchanged; then they are deleted. A violation does not end the test, which counts them.
 */
final class CheckedRounds {
    private final FilesCluster cluster;
    private final SplittableRandom random;
    private final Consumer<String> output;
    private final Map<FileGuaranteeViolation.Kind, Integer> roundsWithViolation =
            new EnumMap<>(FileGuaranteeViolation.Kind.class);
    private final Map<RecordedFileCall.Kind, Integer> acknowledged = new EnumMap<>(RecordedFileCall.Kind.class);
    private final Map<RecordedFileCall.Outcome, Integer> outcomes = new EnumMap<>(RecordedFileCall.Outcome.class);
    private SortedMap<String, String> previousTree = new TreeMap<>();
    private long callsWhileIsolated;
    private int rounds;

    /** @param output gets a line for each kind of violation in a round, as soon as it is found */
    CheckedRounds(FilesCluster cluster, long seed, Consumer<String> output) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        this.output = output;
    }

    void run(Consumer<FileWorkloadRound> faults) {
        RoundPaths paths = new RoundPaths(++rounds);
        prepare(paths);
        FileWorkloadRound round = new FileWorkloadRound(cluster, paths, random.split());
        FilesHistory history = round.run(() -> faults.accept(round));
        List<FileGuaranteeViolation> violations = new ArrayList<>(FilesChecker.check(history));
        if (rounds > 1) {
            retire(new RoundPaths(rounds - 1), violations);
        }
        previousTree = history.tree();
        count(history);
        if (!violations.isEmpty()) {
            report(round, history, violations);
        }
    }

    private void prepare(RoundPaths paths) {
        Map<String, String> files = new TreeMap<>(Map.of(paths.log(), ""));
        cluster.ids().forEach(id -> files.put(paths.writes(id), ""));
        for (int number = 0; number <= RoundPaths.REGISTERS; number++) {
            files.put(paths.register(number), FilesHistory.INITIAL_VALUE);
        }
        persistently("the files of round " + rounds + " to be made", node -> {
            Files.createDirectories(node.path(RoundPaths.LOCKS));
            Files.createDirectories(node.path(paths.directory()));
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(node.path(file.getKey()), file.getValue());
            }
        });
        assertThat(cluster.trees(paths).values()).containsOnly(new TreeMap<>(files));
    }

    private void retire(RoundPaths paths, List<FileGuaranteeViolation> violations) {
        SortedMap<String, String> tree = cluster.trees(paths).firstEntry().getValue();
        if (!tree.equals(previousTree)) {
            violations.add(new FileGuaranteeViolation(
                    FileGuaranteeViolation.Kind.SEEN_CHANGE_LOST,
                    "files of the previous round changed: " + FilesChecker.difference(previousTree, tree)));
        }
        persistently("the files of round " + paths.round() + " to be deleted", node -> {
            for (String path : tree.keySet()) {
                Files.deleteIfExists(node.path(path));
            }
            Files.deleteIfExists(node.path(paths.directory()));
        });
    }

    private interface Housekeeping {
        void on(PmxcfsNode node) throws IOException;
    }

    /** Repeats the work until it succeeds, because on a loaded machine a ring with short timeouts can break without any fault. */
    private void persistently(String what, Housekeeping work) {
        cluster.await(what, () -> {
            try {
                work.on(cluster.mount(1).process());
                return true;
            } catch (IOException e) {
                output.accept("waiting for " + what + ": " + e);
                cluster.awaitRecovery();
                return false;
            }
        });
    }

    private void count(FilesHistory history) {
        for (RecordedFileCall recordedFileCall : history.attempts()) {
            outcomes.merge(recordedFileCall.outcome(), 1, Integer::sum);
            if (recordedFileCall.isAcknowledged()) {
                acknowledged.merge(recordedFileCall.kind(), 1, Integer::sum);
            }
            if (recordedFileCall.kind().isChange()
                    && history.isolations().stream().anyMatch(cut -> cut.contains(recordedFileCall))) {
                callsWhileIsolated++;
            }
        }
    }

    private void report(FileWorkloadRound round, FilesHistory history, List<FileGuaranteeViolation> violations) {
        Path file = cluster.directory().resolve("round-" + rounds + ".history");
        try {
            Files.write(
                    file,
                    Stream.of(round.events(), history.isolations(), violations, history.attempts())
                            .flatMap(List::stream)
                            .map(Object::toString)
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        violations.stream()
                .collect(Collectors.groupingBy(FileGuaranteeViolation::kind, LinkedHashMap::new, Collectors.toList()))
                .forEach((kind, all) -> {
                    roundsWithViolation.merge(kind, 1, Integer::sum);
                    output.accept("round " + rounds + ", 1 of " + all.size() + ": " + all.getFirst());
                });
    }

    /** Prints the figures. Fails if a round had a violation, if the databases differ, or if the workload proved nothing. */
    void finish() throws Exception {
        output.accept(rounds + " rounds; calls " + outcomes + "; acknowledged " + acknowledged + "; "
                + callsWhileIsolated + " changes tried without quorum; rounds with violations " + roundsWithViolation);
        assertThat(roundsWithViolation)
                .as("rounds with violations; their histories and the logs are in %s", cluster.directory())
                .isEmpty();
        assertThat(acknowledged)
                .containsKeys(
                        RecordedFileCall.Kind.WRITE,
                        RecordedFileCall.Kind.APPEND,
                        RecordedFileCall.Kind.LOCK,
                        RecordedFileCall.Kind.READ_LOG,
                        RecordedFileCall.Kind.READ_REGISTER);
        cluster.awaitRecovery();
        // A node is writable before it has applied the probes of the nodes after it, so one more change marks the
        // common end.
        RoundPaths end = new RoundPaths(++rounds);
        prepare(end);
        assertThat(cluster.differencesOfDatabases()).isEmpty();
    }
}
