package org.quorate.ha.daemons.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.quorate.host.Subprocess;

/**
 * How a command has ended. Unlike {@link Subprocess}, this keeps only the end of the output, and does not wait for the children that the
 * command leaves behind, because the command is the operator's.
 *
 * @param status the exit status, or nothing if the command was killed at its timeout
 * @param output the end of its standard output and standard error, as one line
 */
public record CommandOutcome(OptionalInt status, String output) {
    private static final int KEPT_CHARACTERS = 300;
    private static final Duration OUTPUT_TIME = Duration.ofMillis(200);

    /**
     * Runs a command. At the timeout, it is killed with its descendants.
     *
     * @param input at most what fits into a pipe, which is 64 KiB
     * @throws IOException if the command cannot be started
     */
    public static CommandOutcome of(List<String> words, byte[] input, Duration timeout) throws IOException {
        Process process = Subprocess.builder(words).redirectErrorStream(true).start();
        AtomicReference<String> tail = new AtomicReference<>("");
        Thread reader = Thread.ofPlatform().daemon().name("output").start(() -> exchange(process, input, tail));
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                kill(process);
                return new CommandOutcome(OptionalInt.empty(), line(tail));
            }
            boolean _ = reader.join(OUTPUT_TIME);
            return new CommandOutcome(OptionalInt.of(process.exitValue()), line(tail));
        } catch (InterruptedException e) {
            kill(process);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    public boolean hasSucceeded() {
        return status.equals(OptionalInt.of(0));
    }

    /** Returns the outcome with another output, such as one without secrets. */
    public CommandOutcome withOutput(UnaryOperator<String> change) {
        return new CommandOutcome(status, change.apply(output));
    }

    /** Says how the command has ended, as the rest of a sentence whose subject is the command. */
    public String describe() {
        return (status.isPresent() ? "has exited with status " + status.getAsInt() : "has not finished in time")
                + (output.isEmpty() ? "" : ": " + output);
    }

    private static void exchange(Process process, byte[] input, AtomicReference<String> tail) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input);
        } catch (IOException e) {
            tail.set("(the input was not read) ");
        }
        byte[] buffer = new byte[4096];
        try (InputStream out = process.getInputStream()) {
            for (int count = out.read(buffer); count >= 0; count = out.read(buffer)) {
                String text = tail.get() + new String(buffer, 0, count, UTF_8);
                tail.set(text.substring(Math.max(0, text.length() - KEPT_CHARACTERS)));
            }
        } catch (IOException e) {
            tail.set("(the output cannot be read: " + e.getMessage() + ")");
        }
    }

    private static String line(AtomicReference<String> tail) {
        return String.valueOf(tail.get()).replaceAll("[\\s\\p{Cc}]+", " ").strip();
    }

    private static void kill(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
