package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.host.Subprocess;

/**
 * The connection to one node's {@link ProbeServer}, through the standard streams of a child process. It sends
 * heartbeats, without which the other end exits.
 */
final class ProbeSession implements AutoCloseable {
    /** Starts each answer, which sets it apart from the output of login scripts. */
    static final String PREFIX = "quorate-doctor> ";

    private static final Duration HEARTBEAT = Duration.ofSeconds(3);
    private static final Duration EXIT_TIME = Duration.ofSeconds(5);
    private static final int MAX_ERROR_BYTES = 64 << 10;

    /** Signals that the process has exited. The message is its last line of error output. */
    static final class EndedException extends IOException {
        private final String errors;

        EndedException(String errors) {
            super(errors.strip().lines().reduce("the connection was closed", (_, later) -> later));
            this.errors = errors;
        }

        boolean mentions(String text) {
            return errors.contains(text);
        }
    }

    private final Process process;
    private final Duration timeout;
    private final Future<byte[]> errors;

    /** @param timeout the longest wait for an answer */
    ProbeSession(List<String> command, Duration timeout) throws IOException {
        Process started = Subprocess.builder(command).start();
        this.process = started;
        this.timeout = timeout;
        this.errors = inBackground(() -> started.getErrorStream().readNBytes(MAX_ERROR_BYTES));
        Future<Integer> _ = inBackground(() -> {
            while (!started.waitFor(HEARTBEAT)) {
                send("", new byte[0]);
            }
            return started.exitValue();
        });
    }

    /** Runs the work in a daemon thread, because a read from a pipe cannot be interrupted. */
    static <T> Future<T> inBackground(Callable<T> work) {
        return ProbeDeadline.begin("probe session", work);
    }

    /** Waits for work that was started with {@link #inBackground}, and throws what it has thrown. */
    static <T> T await(Future<T> work, Duration timeout) throws IOException {
        try {
            return work.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new IOException("no answer within " + TextFormatting.duration(timeout.toMillis()), late);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    String ask(String line) throws IOException {
        return ask(line, new byte[0]);
    }

    /** Sends a line and the bytes that follow it, and returns the answer. A failure ends the session. */
    String ask(String line, byte[] data) throws IOException {
        try {
            return await(inBackground(() -> exchange(line, data)), timeout);
        } catch (IOException failed) {
            process.toHandle().destroy();
            throw failed;
        }
    }

    private String exchange(String line, byte[] data) throws IOException {
        try {
            send(line, data);
        } catch (IOException brokenPipe) {
            throw ended();
        }
        String answer = readLine();
        while (!answer.startsWith(PREFIX)) {
            answer = readLine();
        }
        return answer.substring(PREFIX.length());
    }

    private synchronized void send(String line, byte[] data) throws IOException {
        OutputStream out = process.getOutputStream();
        out.write((line + '\n').getBytes(UTF_8));
        out.write(data);
        out.flush();
    }

    private String readLine() throws IOException {
        InputStream in = process.getInputStream();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw ended();
            }
            if (line.size() == FactsJson.MAX_RESPONSE_BYTES) {
                throw new IOException("the response is larger than " + FactsJson.MAX_RESPONSE_BYTES + " bytes");
            }
            line.write(next);
        }
        return line.toString(UTF_8);
    }

    private EndedException ended() throws IOException {
        return new EndedException(new String(await(errors, timeout), UTF_8));
    }

    /** Ends the input, and waits for the other end to exit. */
    @Override
    public void close() {
        try {
            Future<Integer> exit = inBackground(() -> {
                process.getOutputStream().close();
                return process.waitFor();
            });
            Integer _ = await(exit, EXIT_TIME);
        } catch (IOException hangs) {
            process.toHandle().destroyForcibly();
        }
    }
}
