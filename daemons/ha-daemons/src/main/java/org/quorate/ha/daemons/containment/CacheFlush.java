package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.host.Subprocess;

/**
 * Writes the dirty pages of some file systems and block devices out. Other processes do that, because the calls can hang forever.
 *
 * @param program the program {@code sync}
 */
record CacheFlush(String program, List<String> mountPoints, List<String> deviceNodes) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The shortest failover time leaves 3 s until the reset. */
    private static final Duration ANSWER_TIME = Duration.ofMillis(500);

    /**
     * Flushes all of them, which needs an answer from each server and disk.
     *
     * @throws IOException if one fails or does not answer
     */
    void requireAnswers() throws IOException {
        if (!deviceNodes.isEmpty()) {
            run(List.of("xargs", "--null", "--max-procs=8", "--max-args=8", program, "--"), deviceNodes);
        }
        if (!mountPoints.isEmpty()) {
            run(
                    List.of("xargs", "--null", "--max-procs=8", "--max-args=1", program, "--file-system", "--"),
                    mountPoints);
        }
    }

    /**
     * Flushes all of them, but tolerates a dead server for which there is nothing to write. Only a sync of the whole machine can do that,
     * because it opens no path. It also waits for the local disks, so it is the second choice, and whichever ends first counts.
     *
     * @throws IOException if the writes do not end
     */
    void requireClean() throws IOException {
        CompletionService<Boolean> flushes = new ExecutorCompletionService<>(
                task -> Thread.ofPlatform().daemon().name("flush").start(task));
        Future<Boolean> targeted = flushes.submit(() -> {
            requireAnswers();
            return true;
        });
        try {
            Future<Boolean> early = flushes.poll(ANSWER_TIME.toMillis(), TimeUnit.MILLISECONDS);
            if (early != null && early.state() == Future.State.SUCCESS) {
                return;
            }
            Future<Boolean> _ = flushes.submit(() -> {
                everything(program);
                return true;
            });
            for (int pending = early == null ? 2 : 1; pending > 0; pending--) {
                if (flushes.take().state() == Future.State.SUCCESS) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the flush of shared storage was interrupted");
        }
        throw new IOException(targeted.exceptionNow().getMessage(), targeted.exceptionNow());
    }

    /** Flushes all file systems and devices of the machine. */
    static void everything(String program) throws IOException {
        run(List.of(program), List.of());
    }

    /** The paths go through a pipe, because the JVM would encode an argument by its locale. */
    private static void run(List<String> words, List<String> paths) throws IOException {
        Subprocess.ProcessResult result =
                Subprocess.run(Subprocess.builder(words), SurrogateEscape.encode(String.join("\0", paths)), TIMEOUT);
        if (result.status() != 0) {
            throw new IOException("the writes to shared storage have not ended: " + result.errors());
        }
    }
}
