package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubprocessTest {
    private static final byte[] NO_INPUT = new byte[0];

    private static ProcessBuilder shell(String script) {
        return Subprocess.builder(List.of("sh", "-c", script));
    }

    @Test
    void returnsTheStatusAndBothOutputs() throws IOException {
        Subprocess.ProcessResult processResult =
                Subprocess.run(shell("cat; echo wrong >&2; exit 3"), "input".getBytes(UTF_8));

        assertThat(processResult.status()).isEqualTo(3);
        assertThat(processResult.output()).asString(UTF_8).isEqualTo("input");
        assertThat(processResult.errors()).isEqualTo("wrong");
    }

    @Test
    void aProgramMayIgnoreItsInput() throws IOException {
        assertThat(Subprocess.run(shell("exit 0"), new byte[1 << 20]).status()).isZero();
    }

    @Test
    void aProgramThatOutlastsItsTimeoutIsKilled() {
        assertThatThrownBy(() -> Subprocess.run(shell("exec sleep 1000"), NO_INPUT, Duration.ofMillis(50)))
                .isInstanceOf(Subprocess.TimedOutException.class)
                .hasMessage("command 'sh -c exec sleep 1000' did not finish within 50 ms");

        ProcessHandle.current()
                .children()
                .forEach(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofMinutes(1)));
    }

    @Test
    void endlessOutputIsAnError() {
        assertThatThrownBy(() -> Subprocess.run(shell("exec cat /dev/zero"), NO_INPUT))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("exceeds 16 MiB");
    }
}
