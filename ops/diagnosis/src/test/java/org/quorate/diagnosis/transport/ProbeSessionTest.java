package org.quorate.diagnosis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProbeSessionTest {
    private static String answerOf(String script, Duration timeout) throws IOException {
        try (ProbeSession session = new ProbeSession(List.of("sh", "-c", script), timeout)) {
            return session.ask("hello");
        }
    }

    private static String answerOf(String script) throws IOException {
        return answerOf(script, Duration.ofMinutes(1));
    }

    @Test
    void theOutputOfLoginScriptsIsSkipped() throws IOException {
        assertThat(answerOf("echo welcome; echo \"quorate-doctor> $(grep -m 1 .)\""))
                .isEqualTo("hello");
    }

    @Test
    void anExitSilenceAndAnEndlessAnswerAreFailures() {
        assertThatThrownBy(() -> answerOf("echo banner >&2; echo why >&2")).hasMessage("why");
        assertThatThrownBy(() -> answerOf("exec sleep 60", Duration.ofMillis(50)))
                .hasMessage("no answer within 50 ms");
        assertThatThrownBy(() -> answerOf("exec cat /dev/zero")).hasMessageContaining("larger than");
    }

    @Test
    void aNodeThatCannotRunTheDoctorIsRefusedBeforeTheTransfer() throws IOException {
        RuntimeTransfer transfer = new RuntimeTransfer(new byte[0], "x86_64");
        transfer.requireSuitable("x86_64 393216");
        assertThatThrownBy(() -> transfer.requireSuitable("x86_64 393215")).hasMessageContaining("only 383 MiB");
        assertThatThrownBy(() -> transfer.requireSuitable("aarch64 9000000")).hasMessageContaining("is aarch64");
        assertThatThrownBy(() -> transfer.requireSuitable("x86_64 ")).hasMessageContaining("does not report");
    }
}
