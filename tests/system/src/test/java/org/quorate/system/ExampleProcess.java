package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs a program of docs/java/examples as a local client of a node. */
final class ExampleProcess implements AutoCloseable {
    private static final Path EXAMPLES = Path.of("../..", "docs", "java", "examples");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ClientProcess process;
    private final String name;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private int seen;

    private ExampleProcess(String name, ClientProcess process) {
        this.name = name;
        this.process = process;
        process.collect(lines::add, failure -> lines.add("(end: " + failure.getMessage() + ")"));
    }

    static ExampleProcess start(ClusterNode node, String name) {
        String source = EXAMPLES.resolve(name + ".java").toAbsolutePath().toString();
        return new ExampleProcess(
                name + " at " + node,
                ClientProcess.start(
                        new ProcessBuilder(node.asLocalClient(JavaCommand.of(source))).redirectErrorStream(true)));
    }

    /** Starts an example through {@code docs/java/examples/run} in a built source tree. */
    static ExampleProcess startByScript(ClusterNode node, Path root, String name) {
        String run = root.resolve("docs/java/examples/run").toString();
        return new ExampleProcess(
                name + " at " + node + " by " + run,
                ClientProcess.start(
                        new ProcessBuilder(node.asLocalClient(List.of(run, name))).redirectErrorStream(true)));
    }

    /** Returns the process id that the other members of its group see. */
    long pid() {
        return process.process().pid();
    }

    void sendLine(String line) {
        try {
            process.process().outputWriter().append(line).append('\n').flush();
        } catch (IOException e) {
            throw new UncheckedIOException(this + " does not accept input", e);
        }
    }

    /** Waits for the next line with this prefix, and returns it. */
    String await(String beginning) {
        String[] found = new String[1];
        Deadline.in(PATIENCE)
                .await(
                        this + " to say '" + beginning + "'",
                        () -> {
                            for (; seen < lines.size() && found[0] == null; seen++) {
                                found[0] = lines.get(seen).startsWith(beginning) ? lines.get(seen) : null;
                            }
                            return found[0] != null;
                        },
                        lines::toString);
        return found[0];
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public String toString() {
        return name;
    }

    /** Kills the process with SIGKILL. */
    void kill() {
        process.close();
    }

    @Override
    public void close() {
        kill();
    }
}
