package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Types the commands of the getting-started page, and compares their output with the page's. Each command runs once, and right after the
 * previous one, so a wait that a reader needs must be on the page. {@code ./quorate} runs the programs under test, and builds nothing.
 */
class GettingStartedTest extends LocalClusterTest {
    private static final Path PAGE = Path.of("../../docs/operating/getting-started.md");
    private static final Path DIRECTORY_ON_PAGE = Path.of("/tmp/quorate-up-0");

    @Test
    void everyCommandPrintsWhatThePageShows() throws IOException {
        cluster = work.resolve(DIRECTORY_ON_PAGE.getFileName());
        List<ConsoleExample> examples =
                ConsoleExample.of(Files.readString(PAGE).replace(DIRECTORY_ON_PAGE.toString(), cluster.toString()));
        assertThat(examples).isNotEmpty();

        StringBuilder setup =
                new StringBuilder("exec 2>&1; cd " + work + "; export LC_ALL=C.UTF-8 XDG_RUNTIME_DIR=$PWD\n");
        for (ConsoleExample example : examples) {
            ExternalCommand.Outcome outcome = as("bash", "-c", setup + example.command());
            assertThat(outcome.exit()).as("%s: %s", example.command(), outcome).isEqualTo(example.exitStatus());
            assertThat(outcome.stdout())
                    .as(example.command())
                    .matches(printed -> example.shows(printed, GettingStartedTest::masked), example.output());
            // Each command has its own shell, which needs the variables of the earlier ones.
            if (example.command().matches("\\w+=\\S*")) {
                setup.append(example.command()).append('\n');
            }
        }

        assertThat(cluster).doesNotExist();
        assertThat(in("cat", "/proc/mounts").stdout()).doesNotContain(cluster.toString());
        Deadline.seconds(LIMIT_SECONDS)
                .await("all processes to end", () -> processes().isEmpty());
    }

    /** Masks what differs between two runs. */
    private static String masked(String output) {
        return output.replaceAll("process \\d+", "process PID")
                .replaceAll("\\d+ +running", "PID running")
                .replaceAll("(?<= )(\\d)\\.\\p{XDigit}+( +|(?=\\)))", "$1.SEQUENCE ")
                .replaceAll("(?m)^ *\\d+ s  ", "SECONDS ")
                .replaceAll("SECONDS node\\d:", "SECONDS MASTER:")
                .replaceAll("\\d\\d:\\d\\d:\\d\\d .*? ago", "TIME")
                // The doctor names the directory if the machine also belongs to a real cluster.
                .replaceAll(" --dir \\S+", "")
                // Only a shell that is not interactive prints a line number.
                .replaceAll("(?m)^bash: line \\d+:", "bash:");
    }
}
