package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HostNameTest {
    @Test
    void theShortNameEndsBeforeTheFirstDot() {
        assertThat(new LocalHostEnvironment(null, "pve1.example.org").shortHostName())
                .isEqualTo("pve1");
        assertThat(new LocalHostEnvironment(null, "pve1").shortHostName()).isEqualTo("pve1");
    }
}
