package org.quorate.management.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeasePortTest {
    @Test
    void thePortFollowsTheOptions(@TempDir Path mount) throws IOException {
        assertThat(LeasePort.read(mount)).isEqualTo(FirewallPort.udp(5413));

        Path file = Files.createDirectory(mount.resolve("ha")).resolve("quorate.cfg");
        Files.writeString(file, "cluster: options\n\tlease-port 6000\n");
        assertThat(LeasePort.read(mount)).isEqualTo(FirewallPort.udp(6000));

        Files.writeString(file, "cluster: options\n\tlease-port many\n");
        assertThatIOException().isThrownBy(() -> LeasePort.read(mount)).withMessageContaining("lease-port");
    }
}
