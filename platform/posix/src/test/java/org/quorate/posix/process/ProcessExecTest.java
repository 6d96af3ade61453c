package org.quorate.posix.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.posix.PosixException;

final class ProcessExecTest {
    @Test
    void aProgramThatIsMissingIsSaid() {
        assertThatThrownBy(() -> ProcessExec.exec(List.of("/no/such/program", "x")))
                .isInstanceOf(PosixException.class)
                .hasMessage("run /no/such/program: No such file or directory (2)");
    }

    @Test
    void theProgramHasTheProcessAndAllSignals() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ExecIntoShell.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(7);
        assertThat(text).isEqualTo(process.pid() + "\ntwo words\nSigBlk:\t0000000000000000\n");
    }

    /** A JVM that replaces itself with a shell. */
    static final class ExecIntoShell {
        private ExecIntoShell() {}

        public static void main(String[] arguments) {
            try {
                // The shell blocks all signals while it starts a child, so it has to read its mask without one.
                String mask =
                        "while read -r line; do case $line in SigBlk*) echo \"$line\";; esac; done </proc/$$/status";
                PosixException _ = ProcessExec.exec(
                        List.of("sh", "-c", "echo $$; echo \"$1\"; " + mask + "; exit 7", "sh", "two words"));
            } catch (PosixException failed) {
                System.err.println(failed.getMessage());
            }
        }
    }
}
