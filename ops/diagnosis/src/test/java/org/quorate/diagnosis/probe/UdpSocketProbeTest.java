package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UdpSocketProbeTest {
    @Test
    void findsASocketAndItsProcess() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            long port = socket.getLocalPort();
            assertThat(UdpSocketProbe.read(List.of(port), List.of(), ProbeDeadline.of(Duration.ofSeconds(20))))
                    .anyMatch(found -> found.occupies(socket.getLocalAddress().getHostAddress(), port)
                            && found.pid() == ProcessHandle.current().pid());
        }
    }

    @Test
    void aKernelSettingIsReadWhole() {
        assertThat(ProcAndSysFiles.text(Path.of("/proc/sys/kernel/pid_max"))).matches("\\d{3,}");
    }
}
