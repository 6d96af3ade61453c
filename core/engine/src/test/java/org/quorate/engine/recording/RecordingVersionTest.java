package org.quorate.engine.recording;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the first line of a recording. */
class RecordingVersionTest {
    private static byte[] line(String layout) {
        return ("quorate recording " + layout + "\n").getBytes(US_ASCII);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 2", "2, 2, 2", "9, 2, 9", "A, 2, 10", "B, 2, 11", "2.12, 2, 12", "2.1000, 2, 1000"})
    void aLayoutNamesAFormatAndABehavior(String layout, int format, int behavior) throws DamagedRecordingException {
        RecordingVersion version = new RecordingVersion(format, behavior);
        assertThat(RecordingVersion.read(line(layout))).isEqualTo(version);
        assertThat(version.firstLine()).isEqualTo(line(layout));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "C", "12", "3.12", "1.12", "2.9", "2.012", "2.", "2.99999999999"})
    void anUnknownLayoutIsNamed(String layout) {
        assertThatThrownBy(() -> RecordingVersion.read(line(layout)))
                .isInstanceOf(DamagedRecordingException.class)
                .hasMessageContaining("layout " + layout + ", which this program cannot read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "B\t", "2.1234567890123456789012345"})
    void aDamagedLineIsNotPrinted(String layout) {
        assertThatThrownBy(() -> RecordingVersion.read(line(layout)))
                .hasMessage("the recording is damaged: its first line names no layout");
    }
}
