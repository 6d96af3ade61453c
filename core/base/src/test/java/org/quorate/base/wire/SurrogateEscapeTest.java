package org.quorate.base.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurrogateEscapeTest {
    private static byte[] bytes(String oneCharacterEach) {
        return oneCharacterEach.getBytes(ISO_8859_1);
    }

    private static byte[] printed(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (PrintStream stream = new PrintStream(out, false, SurrogateEscape.CHARSET)) {
            stream.print(text);
        }
        return out.toByteArray();
    }

    /** The expected values are those of Python's {@code os.fsdecode}. */
    @ParameterizedTest
    @CsvSource({
        "Pl\u00e4ne.txt, Pl\udce4ne.txt",
        "\u00e4\u00e4, \udce4\udce4",
        // A three-byte sequence is cut short by a letter.
        "\u00e4\u00b8x, \udce4\udcb8x",
        "x\u00e4\u00b8, x\udce4\udcb8",
        // A surrogate encoded as three bytes is not valid UTF-8.
        "\u00ed\u00b2\u0080, \udced\udcb2\udc80",
        "\u00c3\u00a4\u00e4, \u00e4\udce4",
    })
    void bytesThatAreNoUtf8BecomeLoneSurrogates(String raw, String text) {
        assertThat(SurrogateEscape.decode(bytes(raw))).isEqualTo(text);
        assertThat(SurrogateEscape.encode(text)).isEqualTo(bytes(raw));
        assertThat(printed(text)).isEqualTo(bytes(raw));
    }

    @Test
    void textStaysText() {
        String text = "Grüße, 漢字, 😀, \uFFFD";
        assertThat(SurrogateEscape.decode(text.getBytes(UTF_8))).isEqualTo(text);
        assertThat(SurrogateEscape.encode(text)).isEqualTo(text.getBytes(UTF_8));
        assertThat(printed(text)).isEqualTo(text.getBytes(UTF_8));
        assertThat(SurrogateEscape.hasEscapes(text)).isFalse();
    }

    @Test
    void anyBytesComeBack() {
        RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
        byte[] likely = bytes("a/\u00c3\u00a4\u00e4\u00b8\u00ad\u00f0\u009f\u0098\u0080\u00ff\u00ed\u00bf\u00bd\u00ef");
        for (int round = 0; round < 20_000; round++) {
            byte[] name = new byte[random.nextInt(12)];
            for (int i = 0; i < name.length; i++) {
                name[i] = random.nextBoolean() ? likely[random.nextInt(likely.length)] : (byte) random.nextInt();
            }
            String text = SurrogateEscape.decode(name);
            assertThat(SurrogateEscape.encode(text)).isEqualTo(name);
            assertThat(printed(text)).isEqualTo(name);
        }
    }

    @Test
    void jsonStaysJson() {
        assertThat(SurrogateEscape.inJson("{\"path\":\"Pl\udce4ne 😀\"}")).isEqualTo("{\"path\":\"Pl\\udce4ne 😀\"}");
    }
}
