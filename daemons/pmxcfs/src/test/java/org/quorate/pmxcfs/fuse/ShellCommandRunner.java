package org.quorate.pmxcfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs the machine's programs in a directory.
 *
 * @param directory the working directory
 * @param home the home directory for the programs' own files
 */
record ShellCommandRunner(Path directory, Path home) {
    private static final int PATIENCE_SECONDS = 60;

    /**
     * The result of a program.
     *
     * @param status the exit status
     * @param output its standard output
     * @param complaints the lines of its standard error
     */
    record Outcome(int status, String output, List<String> complaints) {
        /** Asserts that the program succeeded without any error output. */
        void succeeded() {
            assertThat(complaints).isEmpty();
            assertThat(status).isZero();
        }

        /** Asserts that the program failed, and reported exactly these paths with this reason. */
        void refused(String reason, String... what) {
            complained(reason, what);
            assertThat(status).isNotZero();
        }

        /** Asserts that the program reported exactly these paths with this reason, whatever its exit status. */
        void complained(String reason, String... what) {
            assertThat(complaints).allMatch(line -> line.endsWith(reason)).hasSameSizeAs(what);
            for (String each : what) {
                assertThat(complaints).anyMatch(line -> line.contains(each));
            }
        }
    }

    /** Skips the calling test unless the program is installed. */
    static void require(String program, String debianPackage) throws IOException, InterruptedException {
        Process look = new ProcessBuilder("sh", "-c", "command -v " + program)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assumeTrue(look.waitFor() == 0, program + " is not installed: install the package " + debianPackage);
    }

    /** Runs a shell command line. */
    Outcome run(String line) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line).directory(directory.toFile());
        Path errors = home.resolve("errors");
        builder.redirectError(errors.toFile());
        builder.environment()
                .putAll(Map.of(
                        "LC_ALL", "C",
                        "HOME", home.toString(),
                        "GIT_CONFIG_NOSYSTEM", "1",
                        "GIT_AUTHOR_NAME", "author",
                        "GIT_AUTHOR_EMAIL", "author@example.org",
                        "GIT_COMMITTER_NAME", "author",
                        "GIT_COMMITTER_EMAIL", "author@example.org"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("does not end: " + line);
        }
        return new Outcome(
                process.exitValue(), output, Files.readString(errors).lines().toList());
    }
}
