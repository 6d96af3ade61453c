package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

class QnetdConnectionProbeTest {
    private static QnetdProbeResult probe(ServerSocket server) throws IOException {
        return QnetdConnectionProbe.run(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort()),
                "ward",
                null,
                ProbeDeadline.of(Duration.ofSeconds(20)));
    }

    private static QnetdProbeResult answeredWith(byte[] answer) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Future<byte[]> request = ProbeDeadline.begin("server", () -> {
                try (Socket client = server.accept()) {
                    client.getOutputStream().write(answer);
                    client.shutdownOutput();
                    return client.getInputStream().readNBytes(QnetMessageFraming.HEADER_BYTES);
                }
            });
            QnetdProbeResult result = probe(server);
            assertThat(QnetMessageFraming.kind(
                            ProbeDeadline.of(Duration.ofSeconds(20)).await(request)))
                    .isEqualTo(QnetMessageType.PREINIT.code());
            return result;
        }
    }

    @Test
    void qnetdTellsItsTlsMode() throws IOException {
        QnetdProbeResult result = answeredWith(TlvOptions.numbered(1)
                .with(TlvOptionType.TLS, TlsMode.REQUIRED)
                .with(TlvOptionType.CLIENT_CERTIFICATE_REQUIRED, true)
                .as(QnetMessageType.PREINIT_REPLY));
        assertThat(result)
                .isEqualTo(new QnetdProbeResult(
                        QnetdProbeResult.Outcome.ANSWERED, "", "127.0.0.1", "Required", true, null));
    }

    @Test
    void anotherProtocolIsQuoted() throws IOException {
        QnetdProbeResult result = answeredWith("SSH-2.0-OpenSSH".getBytes(UTF_8));
        assertThat(result.outcome()).isEqualTo(QnetdProbeResult.Outcome.NOT_QNETD);
        assertThat(result.detail()).endsWith("'SSH-2.'");
    }

    @Test
    void aServerThatOnlyClosesIsToldApart() throws IOException {
        assertThat(answeredWith(new byte[0]).outcome()).isEqualTo(QnetdProbeResult.Outcome.CLOSED);
    }
}
