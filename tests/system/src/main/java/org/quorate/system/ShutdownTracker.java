package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A libcfg client that the node asks before it shuts down, and that gives a fixed answer. */
final class ShutdownTracker implements AutoCloseable {
    private final ClientProcess process;
    private final Path output;

    /**
     * Starts the client.
     *
     * @param answer {@code yes}, {@code no} or {@code nothing}
     */
    ShutdownTracker(ClusterNode node, String answer) {
        try {
            output = Files.createTempFile(node.directory(), "tracker-" + answer, ".out");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process = ClientProcess.start(new ProcessBuilder(
                        node.asLocalClient(List.of(CProgram.CFG_TRACKER.path().toString(), answer)))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile()));
        awaitLine("tracking");
    }

    List<String> lines() {
        try {
            return Files.readAllLines(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits until the client has reported this many shutdown requests, and returns its output. It reports a request
     * after answering it, so the node may already have decided.
     */
    List<String> linesAfter(int questions) {
        Deadline.seconds(20)
                .await(
                        "the tracker to report " + questions + " shutdown requests",
                        () -> lines().stream()
                                        .filter(line -> line.startsWith("asked"))
                                        .count()
                                >= questions,
                        () -> lines().toString());
        return lines();
    }

    void awaitLine(String start) {
        Deadline.seconds(20)
                .await(
                        "the tracker to print: " + start,
                        () -> lines().stream().anyMatch(line -> line.startsWith(start)),
                        () -> lines().toString());
    }

    @Override
    public void close() {
        process.close();
    }
}
