package org.quorate.clusterfs.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.base.wire.SurrogateEscape;

class JsonTextTest {
    private static String logged(String message) {
        return JsonText.ofLogMessage(LogTextEscaper.escaped(message.getBytes(UTF_8), true, 1000));
    }

    @Test
    void aBackslashInALogMessageIsEscapedOnce() {
        assertThat(logged("C:\\new\\users \"é\" \\\"\\")).isEqualTo("C:\\\\new\\\\users \\\"\\u00e9\\\" \\\\\\\"\\\\");
    }

    @Test
    void aMessageThatAnotherNodeHasNotEscapedCannotEndItsString() {
        assertThat(JsonText.ofLogMessage("\"\n\\ud800")).isEqualTo("\\\"\\u000a\\\\ud800");
    }

    @Test
    void controlCharactersAndBytesThatAreNotUtf8AreEscaped() {
        assertThat(JsonText.escaped("a\té\uD83D\uDE00" + SurrogateEscape.decode(new byte[] {(byte) 0xFF})))
                .isEqualTo("a\\u0009é\uD83D\uDE00\\ufffd");
    }
}
