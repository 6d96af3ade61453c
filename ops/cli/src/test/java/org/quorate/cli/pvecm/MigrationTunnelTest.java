package org.quorate.cli.pvecm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MigrationTunnelTest {
    @Test
    void theLaterLineNamesTheNetwork() {
        String first = "migration: secure,network=10.1.0.0/24\n";
        assertThat(MigrationTunnel.configuredNetwork(first + "  migration: network=10.2.0.0/24,type=secure\r\n"))
                .isEqualTo("10.2.0.0/24");
        assertThat(MigrationTunnel.configuredNetwork(first + "migration: secure\n"))
                .isEmpty();
    }
}
