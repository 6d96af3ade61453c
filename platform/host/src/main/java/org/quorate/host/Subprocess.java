package org.quorate.posix.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs one of the machine's programs to its end. */
public final class Subprocess {
    /** More than systemd waits for a unit to stop and to start. */
    private static final int LIMIT_SECONDS = 300;

    /** How one ended. */
    public record Ending(int status, byte[] output, String errors) {}

    private Subprocess() {}

    public static Ending run(ProcessBuilder builder, byte[] input) throws IOException {
        List<String> words = builder.command();
        Process process = builder.start();
        try (ExecutorService readers = Executors.newCachedThreadPool()) {
            try {
                Future<byte[]> output =
                        readers.submit(() -> process.getInputStream().readAllBytes());
                Future<byte[]> errors =
                        readers.submit(() -> process.getErrorStream().readAllBytes());
                // one that does not read its input says why by its status
                Future<Integer> _ = readers.submit(() -> {
                    try (OutputStream in = process.getOutputStream()) {
                        in.write(input);
                        return input.length;
                    }
                });
                if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException(
                            "command '" + String.join(" ", words) + "' has not ended after " + LIMIT_SECONDS + " s");
                }
                return new Ending(process.exitValue(), output.get(), new String(errors.get(), UTF_8).strip());
            } finally {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException e) {
            throw new IOException("cannot read what " + words.getFirst() + " prints: " + e.getCause(), e);
        }
    }

    /** Without the variables by which systemd would take the child for this service. */
    public static ProcessBuilder builder(List<String> words) {
        ProcessBuilder builder = new ProcessBuilder(words).directory(new File("/"));
        builder.environment().keySet().removeIf(name -> name.equals("NOTIFY_SOCKET") || name.startsWith("WATCHDOG_"));
        return builder;
    }
}
