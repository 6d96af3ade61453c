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

    @Test
    void theDetailsCountOnlyForTheirOwnOperation() throws IOException {
        String state = Files.readString(Path.of("src/test/resources/rolling/format-1.json"));
        String details = Files.readString(Path.of("src/test/resources/rolling/details-1.json"));

        RollingState read = RollingState.parse(state, details).orElseThrow();

        assertThat(read.details().turn().noout()).containsExactly("osd.1");
        assertThat(read.formatDetails()).isEqualTo(details);
        assertThat(read.format(7)).isEqualTo(state);
        assertThat(RollingState.parse(state, details.replace("01\"", "02\""))
                        .orElseThrow()
                        .details())
                .isEqualTo(RollingDetails.NONE);
        assertThatThrownBy(() -> RollingState.parse(state, details.replace("vm:104", "vm:../x")))
                .hasMessageContaining("is damaged");
    }
}
