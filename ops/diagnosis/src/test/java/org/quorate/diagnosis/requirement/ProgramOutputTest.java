package org.quorate.diagnosis.requirement;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgramOutputTest {
    @Test
    void theTimeAndTheProcessAreRemovedFromALineOfAnyLength() {
        String digits = "7".repeat(1_000_000);
        assertThat(ProgramOutput.message("2026/01/02 03:04:05 [emerg] 812#812: " + digits))
                .isEqualTo("[emerg] " + digits);
    }
}
