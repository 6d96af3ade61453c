package org.quorate.system;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** A client process on a node's machine. It is killed when this JVM exits, at the latest. */
record ClientProcess(Process process) implements AutoCloseable {
    static ClientProcess start(ProcessBuilder builder) {
        try {
            Process started = builder.start();
            Runtime.getRuntime().addShutdownHook(new Thread(started::destroyForcibly));
            return new ClientProcess(started);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Handles one line of output. An exception for an unparsable line stops the reading. */
    @FunctionalInterface
    interface LineConsumer {
        void accept(String line) throws IOException;
    }

    /** Reads the output to its end in a separate thread. */
    void collect(LineConsumer lines, Consumer<IOException> failed) {
        Thread.ofVirtual().start(() -> {
            try (BufferedReader reader = process.inputReader()) {
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    lines.accept(line);
                }
            } catch (IOException e) {
                failed.accept(e);
            }
        });
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Kills the process with SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
