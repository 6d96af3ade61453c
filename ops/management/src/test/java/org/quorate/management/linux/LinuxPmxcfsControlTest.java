package org.quorate.management.linux;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinuxPmxcfsControlTest {
    @Test
    void aSyncFailsIfPmxcfsHangsOrHasEnded(@TempDir Path directory) throws IOException {
        LinuxPmxcfsControl control = new LinuxPmxcfsControl(directory.resolve("socket"));
        try (ServerSocketChannel hanging = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            hanging.bind(UnixDomainSocketAddress.of(control.socket()));
            assertThatThrownBy(() -> control.sync(1)).hasMessageContaining("has not answered within 1 s");
        }
        assertThatThrownBy(() -> control.sync(20)).hasMessageContaining("pmxcfs is not running");
    }
}
