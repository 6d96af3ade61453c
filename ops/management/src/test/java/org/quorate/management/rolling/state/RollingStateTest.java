package org.quorate.management.rolling.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RollingStateTest {
    /** An upgrade changes the release in the middle of an operation, in either direction. */
    @Test
    void theFirstFormatIsReadAndWrittenAndNewMembersAreIgnored() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/rolling/format-1.json"));
        assertThat(RollingState.parse(text.replace("{", "{\"to_come\":1,"))
                        .orElseThrow()
                        .format(7))
                .isEqualTo(text);
        assertThatThrownBy(() -> RollingState.parse(text.replace("0000000000000001", "../x")))
                .hasMessageContaining("is damaged");
    }
}
