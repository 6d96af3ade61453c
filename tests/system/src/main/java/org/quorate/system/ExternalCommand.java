package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An external command that is run to completion. */
record ExternalCommand(List<String> words) {
    private static final int LIMIT_SECONDS = 30 * Deadline.BUSY_MACHINE_FACTOR;

    /** The result of a command. {@code exit} is -1 if the command timed out and was killed. */
    record Outcome(int exit, String stdout, String stderr) {
        boolean succeeded() {
            return exit == 0;
        }
    }

    static ExternalCommand of(String... words) {
        return new ExternalCommand(List.of(words));
    }

    /**
     * Returns the command for a daemon under test. Like a service of systemd, it gets a session of its own, and so its own share of the CPU
     * where the kernel shares by session. Otherwise it would wait for its turn among all processes of all tests, and lose its token.
     */
    static List<String> asService(List<String> words) {
        return Stream.concat(Stream.of("setsid", "nice", "-n", "-5"), words.stream())
                .toList();
    }

    Outcome run() {
        return run(LIMIT_SECONDS);
    }

    Outcome run(int limitSeconds) {
        try {
            Path stdout = Files.createTempFile("quorate-interop", ".out");
            Path stderr = Files.createTempFile("quorate-interop", ".err");
            try {
                Process process = new ProcessBuilder(words)
                        .redirectInput(ProcessBuilder.Redirect.from(
                                Path.of("/dev/null").toFile()))
                        .redirectOutput(stdout.toFile())
                        .redirectError(stderr.toFile())
                        .start();
                boolean ended = process.waitFor(limitSeconds, TimeUnit.SECONDS);
                if (!ended) {
                    process.destroyForcibly().waitFor();
                }
                return new Outcome(
                        ended ? process.exitValue() : -1,
                        Files.readString(stdout, StandardCharsets.UTF_8),
                        Files.readString(stderr, StandardCharsets.UTF_8));
            } finally {
                Files.delete(stdout);
                Files.delete(stderr);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + String.join(" ", words), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + String.join(" ", words), e);
        }
    }

    /** Runs the command and returns its standard output. Fails unless the exit status is 0. */
    String output() {
        Outcome outcome = run();
        if (!outcome.succeeded()) {
            throw new IllegalStateException(String.join(" ", words) + " exited with status " + outcome.exit() + ": "
                    + outcome.stdout() + outcome.stderr());
        }
        return outcome.stdout();
    }
}
