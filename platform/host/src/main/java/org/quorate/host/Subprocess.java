package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Runs an external program to completion and collects its output. */
public final class Subprocess {
    /** The maximum number of bytes that a program may write to standard output, and likewise to standard error. */
    public static final int MAX_OUTPUT_BYTES = 16 << 20;

    /** The default timeout. It is longer than systemd waits for a unit to stop and start. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    /** The exit status and output of a program. */
    public record ProcessResult(int status, byte[] output, String errors) {}

    /** Reports that a program has not exited and closed its output within its timeout. */
    public static final class TimedOutException extends IOException {
        private final transient List<ProcessHandle> descendants;

        private TimedOutException(List<String> words, Duration timeout, List<ProcessHandle> descendants) {
            super("command '" + String.join(" ", words) + "' did not finish within "
                    + (timeout.toMillisPart() == 0 ? timeout.toSeconds() + " s" : timeout.toMillis() + " ms"));
            this.descendants = descendants;
        }

        /** Returns the descendants that were sent SIGKILL along with the program. One that hangs in the kernel may still be alive. */
        public List<ProcessHandle> descendants() {
            return descendants;
        }
    }

    private Subprocess() {}

    /** Runs a program as {@link #run(ProcessBuilder, byte[], Duration)} does, with a timeout of 300 s. */
    public static ProcessResult run(ProcessBuilder builder, byte[] input) throws IOException {
        return run(builder, input, DEFAULT_TIMEOUT);
    }

    /**
     * Runs a program, writes {@code input} to it and collects what it prints. If this method throws, it has sent SIGKILL to the program and
     * its descendants. It does not wait for them to die, so it also returns in time if they hang in the kernel.
     *
     * @throws TimedOutException if the timeout expires first
     * @throws InterruptedIOException if the calling thread is interrupted
     * @throws IOException if the program cannot be started, or prints more than {@link #MAX_OUTPUT_BYTES}
     */
    public static ProcessResult run(ProcessBuilder builder, byte[] input, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        return run(builder, input, timeout, () -> deadline - System.nanoTime());
    }

    /**
     * Runs a program as {@link #run(ProcessBuilder, byte[], Duration)} does, with a deadline that can move.
     *
     * @param timeout the timeout that an error message states
     * @param nextWaitNanos returns how long to wait before it is asked again; 0 or less if the time is over
     */
    public static ProcessResult run(ProcessBuilder builder, byte[] input, Duration timeout, LongSupplier nextWaitNanos)
            throws IOException {
        List<String> words = builder.command();
        Process process = builder.start();
        try {
            Future<byte[]> output = start(words, () -> readAll(process.getInputStream(), process));
            Future<byte[]> errors = start(words, () -> readAll(process.getErrorStream(), process));
            // A failed write is ignored, because a program that does not read its input explains why with its exit
            // status.
            Future<Integer> _ = start(words, () -> {
                try (OutputStream in = process.getOutputStream()) {
                    in.write(input);
                    return input.length;
                }
            });
            while (!process.waitFor(nextWaitNanos.getAsLong(), TimeUnit.NANOSECONDS)) {
                if (nextWaitNanos.getAsLong() <= 0) {
                    throw new TimeoutException();
                }
            }
            return new ProcessResult(
                    process.exitValue(),
                    await(output, nextWaitNanos),
                    new String(await(errors, nextWaitNanos), UTF_8).strip());
        } catch (TimeoutException e) {
            throw new TimedOutException(words, timeout, kill(process));
        } catch (InterruptedException e) {
            kill(process);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of " + words.getFirst() + ": " + e.getCause(), e);
        }
    }

    /**
     * Returns a process builder without the environment variables that would make systemd mistake the child for this
     * service.
     */
    public static ProcessBuilder builder(List<String> words) {
        ProcessBuilder builder = new ProcessBuilder(words).directory(new File("/"));
        builder.environment().keySet().removeIf(name -> name.equals("NOTIFY_SOCKET") || name.startsWith("WATCHDOG_"));
        return builder;
    }

    /** Uses a daemon thread, because a pipe stays open for as long as a descendant holds it, and the JVM must not wait for that. */
    private static <T> Future<T> start(List<String> words, Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name(words.getFirst()).start(task);
        return task;
    }

    private static byte[] await(Future<byte[]> reading, LongSupplier nextWaitNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (true) {
            try {
                return reading.get(nextWaitNanos.getAsLong(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException late) {
                if (nextWaitNanos.getAsLong() <= 0) {
                    throw late;
                }
            }
        }
    }

    private static byte[] readAll(InputStream pipe, Process process) throws IOException {
        try (pipe) {
            byte[] bytes = pipe.readNBytes(MAX_OUTPUT_BYTES + 1);
            if (bytes.length > MAX_OUTPUT_BYTES) {
                kill(process);
                throw new IOException("the output exceeds " + (MAX_OUTPUT_BYTES >> 20) + " MiB");
            }
            return bytes;
        }
    }

    /** Kills by handles, because {@link Process#destroyForcibly} also closes the pipes, which waits for the threads that use them. */
    private static List<ProcessHandle> kill(Process process) {
        List<ProcessHandle> descendants =
                process.isAlive() ? process.descendants().toList() : List.of();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        return descendants;
    }
}
