package org.quorate.management.host;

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
import org.quorate.management.Refusal;

/** Runs the machine's programs, never through a shell. */
public final class Programs {
    /** More than systemd waits for a unit to stop and to start. */
    private static final int LIMIT_SECONDS = 300;

    /** How one ended. */
    public record Ending(int status, byte[] output, String errors) {}

    private Programs() {}

    public static Ending run(byte[] input, List<String> words) throws IOException {
        Process process = builder(words).start();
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
                    throw new Refusal(
                            "command '" + String.join(" ", words) + "' has not ended after " + LIMIT_SECONDS + " s");
                }
                return new Ending(process.exitValue(), output.get(), new String(errors.get(), UTF_8).strip());
            } finally {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            throw Waiting.interrupted();
        } catch (ExecutionException e) {
            throw new IOException("cannot read what " + words.getFirst() + " prints: " + e.getCause(), e);
        }
    }

    /** What it prints, if it succeeds. */
    public static byte[] output(byte[] input, String... words) throws IOException {
        Ending ending = run(input, List.of(words));
        if (ending.status != 0) {
            throw new Refusal("command '" + String.join(" ", words) + "' failed: exit code " + ending.status
                    + (ending.errors.isEmpty() ? "" : '\n' + ending.errors));
        }
        return ending.output;
    }

    public static void must(String... words) throws IOException {
        byte[] _ = output(new byte[0], words);
    }

    public static boolean succeeds(String... words) throws IOException {
        return run(new byte[0], List.of(words)).status == 0;
    }

    /** Without the variables by which systemd would take the child for this service. */
    public static ProcessBuilder builder(List<String> words) {
        ProcessBuilder builder = new ProcessBuilder(words).directory(new File("/"));
        builder.environment().keySet().removeIf(name -> name.equals("NOTIFY_SOCKET") || name.startsWith("WATCHDOG_"));
        return builder;
    }

    public static int await(Process process) throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroy();
            throw Waiting.interrupted();
        }
    }
}
