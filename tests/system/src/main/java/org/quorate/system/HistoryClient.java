package org.quorate.system;

import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Runs history-client.c, which records what a client of a node observes. */
public final class HistoryClient implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    private final ClusterNode node;
    private final ClientProcess process;
    private final Writer commands;
    private volatile int pid;

    /**
     * Starts the client.
     *
     * @param lines receives each line that the client records, in a separate thread
     */
    HistoryClient(ClusterNode node, Consumer<String> lines) {
        this.node = node;
        process = ClientProcess.start(new ProcessBuilder(node.asLocalClient(
                        List.of(CProgram.HISTORY_CLIENT.path().toString())))
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        node.directory().resolve("history-client.err").toFile())));
        commands = process.process().outputWriter();
        process.collect(line -> take(line, lines), failure -> lines.accept("end"));
        Deadline.in(START_LIMIT).await("a client of " + node, () -> pid != 0 || !process.isAlive());
        if (pid == 0) {
            throw new AssertionError("no client could connect to " + node + ": see history-client.err in "
                    + node.directory() + "\n" + node.log());
        }
    }

    private void take(String line, Consumer<String> lines) {
        if (line.startsWith("ready ")) {
            pid = Integer.parseInt(line.substring("ready ".length()));
        } else {
            lines.accept(line);
        }
    }

    /** Returns the process id that the other members of the group see. */
    public int pid() {
        return pid;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends a command line to the client. Does nothing if the client has exited. */
    public void sendCommand(String command) {
        if (!process.isAlive()) {
            return;
        }
        try {
            commands.write(command + "\n");
            commands.flush();
        } catch (IOException e) {
            Deadline.seconds(5).await("the client of " + node + " to exit", () -> !process.isAlive());
        }
    }

    /** Kills the client with SIGKILL. */
    @Override
    public void close() {
        process.close();
    }
}
