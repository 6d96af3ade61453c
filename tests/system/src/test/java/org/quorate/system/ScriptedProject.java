package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small project in which {@code ./check} and {@code ./quorate} run with stand-ins for Maven and apt. */
final class ScriptedProject {
    private final Path directory;

    ScriptedProject(Path directory) throws IOException {
        requireProgram("git");
        this.directory = directory;
        Files.createDirectory(directory.resolve("project"));
        output("\"$SOURCES/tests/system/src/test/resources/runner/make-project.sh\" \"$SOURCES\"");
    }

    /** Runs a command line in the project. The outcome has all its output as standard output. */
    ExternalCommand.Outcome run(String line) {
        return ExternalCommand.of(
                        "env",
                        "-C",
                        directory.resolve("project").toString(),
                        "PATH=" + directory.resolve("bin") + ':' + System.getenv("PATH"),
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "GNUPGHOME=" + directory.resolve("gnupg"),
                        "SOURCES=" + Path.of("../..").toAbsolutePath(),
                        "bash",
                        "-c",
                        "exec 2>&1; " + line)
                .run();
    }

    String output(String line) {
        return output(line, 0);
    }

    /** Runs a command line that must exit with this status. */
    String output(String line, int status) {
        ExternalCommand.Outcome outcome = run(line);
        assertThat(outcome.exit()).as("%s%n%s", line, outcome.stdout()).isEqualTo(status);
        return outcome.stdout();
    }
}
