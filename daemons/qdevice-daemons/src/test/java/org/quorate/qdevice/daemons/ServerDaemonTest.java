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
import org.quorate.qdevice.daemons.certificates.MessageStream;
import org.quorate.qdevice.daemons.process.ToolSocket;
import org.quorate.qdevice.wire.Framing;
import org.quorate.qdevice.wire.MessageKind;
import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;
import org.quorate.qdevice.wire.ReplyError;
import org.quorate.qdevice.wire.TlsMode;

@Timeout(60)
class ServerDaemonTest {
    @Test
    void itsToolsSocketAnswersAsRecorded(@TempDir Path work) throws Exception {
        try (RunningServer server = new RunningServer(TlsMode.UNSUPPORTED, work)) {
            assertThat(new ObjectMapper().readTree(new File("src/test/resources/ipc-qnetd.json")))
                    .filteredOn(call -> call.path("end").asText().equals("closed"))
                    .hasSize(14)
                    .allSatisfy(call -> assertThat(ToolSocket.ask(
                                            server.socket, call.path("sent").asText())
                                    .replace("127.0.0.1:0", "*:5403"))
                            .isEqualTo(call.path("received").asText()));
            assertThat(ToolSocket.ask(server.socket, "x".repeat(5001))).isEmpty();
        }
    }

    @Test
    void aLongMessageIsSkippedAndAClientThatDoesNotReadIsDropped(@TempDir Path work) throws Exception {
        try (RunningServer server = new RunningServer(TlsMode.UNSUPPORTED, work);
                Socket client = MessageStream.connect(server.address, 0, 10_000)) {
            client.getOutputStream().write(Framing.message(MessageKind.INIT.code(), new byte[5_000_000]));
            assertThat(Options.of(MessageStream.read(client.getInputStream(), 100))
                            .number(Option.ERROR))
                    .isEqualTo(ReplyError.MESSAGE_TOO_LONG.code());

            client.getOutputStream()
                    .write(Options.numbered(1).withClusterName("lab").as(MessageKind.PREINIT));
            client.getOutputStream().write(RunningServer.init(1));
            byte[] echo =
                    Options.numbered(1).withClusterName("x".repeat(30_000)).as(MessageKind.ECHO_REQUEST);
            assertThatThrownBy(() -> {
                        while (true) {
                            client.getOutputStream().write(echo);
                        }
                    })
                    .isInstanceOf(IOException.class);
            assertThat(ToolSocket.ask(server.socket, "status\n")).contains("clients:\t\t0");
            assertThat(server.log).anyMatch(line -> line.endsWith("The peer does not read the messages sent to it"));
        }
    }
}
