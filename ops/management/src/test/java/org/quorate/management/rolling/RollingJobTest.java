package org.quorate.management.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.host.BootId;
import org.quorate.host.Subprocess;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState;

/** Runs the script of a job in a real shell. */
class RollingJobTest {
    @Test
    void theCommandGetsItsWordsUnchangedAndRunsOnlyOnce(@TempDir Path directory) throws IOException {
        String word = "it's $HOME; `id` %s *\n";
        Path runs = directory.resolve("runs");
        List<String> command = List.of(
                "sh",
                "-c",
                "echo run >>\"$0\"; printf '%s|' \"$QUORATE_NODE\" \"$@\" >&2; exit 7",
                runs.toString(),
                word,
                "");
        RollingState state = RollingState.begin(
                        1,
                        new RollingPlan(List.of("a"), command, false, "", "", false, false, 60),
                        RollingDetails.NONE,
                        0)
                .advanced(0)
                .advanced(0);
        Path script = Files.writeString(directory.resolve("script"), RollingJob.script(state));
        ProcessBuilder shell = Subprocess.builder(List.of("sh", script.toString()));

        assertThat(Subprocess.run(shell, new byte[0]).status()).isZero();
        assertThat(Subprocess.run(shell, new byte[0]).status()).isNotZero();

        assertThat(runs).hasContent("run");
        assertThat(directory.resolve("status")).hasContent("7");
        assertThat(directory.resolve("output")).hasContent("a|" + word + "||");
        assertThat(directory.resolve("started")).hasContent(Files.readString(BootId.FILE));
    }
}
