package org.quorate.qdevice.daemons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.qdevice.daemons.certificates.QnetSocketIo;
import org.quorate.qdevice.daemons.process.QdeviceControlSocket;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

@Timeout(60)
class QnetdDaemonTest {
    @Test
    void itsToolsSocketAnswersAsRecorded(@TempDir Path work) throws Exception {
        try (InProcessQnetd server = new InProcessQnetd(TlsMode.UNSUPPORTED, work)) {
            assertThat(new ObjectMapper().readTree(new File("src/test/resources/ipc-qnetd.json")))
                    .filteredOn(call -> call.path("end").asText().equals("closed"))
                    .hasSize(14)
                    .allSatisfy(call -> assertThat(QdeviceControlSocket.ask(
                                            server.socket, call.path("sent").asText())
                                    .replace("127.0.0.1:0", "*:5403"))
                            .isEqualTo(call.path("received").asText()));
            assertThat(QdeviceControlSocket.ask(server.socket, "x".repeat(5001)))
                    .isEmpty();
        }
    }

    @Test
    void aLongMessageIsSkippedAndAClientThatDoesNotReadIsDropped(@TempDir Path work) throws Exception {
        try (InProcessQnetd server = new InProcessQnetd(TlsMode.UNSUPPORTED, work);
                Socket client = QnetSocketIo.connect(server.address, 0, 10_000)) {
            client.getOutputStream()
                    .write(QnetMessageFraming.message(QnetMessageType.INIT.code(), new byte[5_000_000]));
            assertThat(TlvOptions.of(QnetSocketIo.read(client.getInputStream(), 100))
                            .number(TlvOptionType.ERROR))
                    .isEqualTo(QnetdErrorCode.MESSAGE_TOO_LONG.code());

            client.getOutputStream()
                    .write(TlvOptions.numbered(1).withClusterName("lab").as(QnetMessageType.PREINIT));
            client.getOutputStream().write(InProcessQnetd.init(1));
            byte[] echo =
                    TlvOptions.numbered(1).withClusterName("x".repeat(30_000)).as(QnetMessageType.ECHO_REQUEST);
            assertThatThrownBy(() -> {
                        while (true) {
                            client.getOutputStream().write(echo);
                        }
                    })
                    .isInstanceOf(IOException.class);
            assertThat(QdeviceControlSocket.ask(server.socket, "status\n")).contains("clients:\t\t0");
            assertThat(server.log).anyMatch(line -> line.endsWith("The peer does not read the messages sent to it"));
        }
    }
}
