package org.quorate.tools.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SnmpTrapTest {
    private static String hex(NotifydEvent notifydEvent, int request, long time) {
        return HexFormat.of().formatHex(Objects.requireNonNull(SnmpTrap.encode(notifydEvent, "public", request, time)));
    }

    @Test
    void trapsAreThoseOfTheOriginal() throws IOException {
        try (InputStream recorded = SnmpTrapTest.class.getResourceAsStream("/vectors/snmp-traps.json")) {
            assertThat(new ObjectMapper().readValue(recorded, String[].class))
                    .containsExactly(
                            hex(new NotifydEvent.QuorumChange("node1", 1, true), 0x10bd9afe, 0x6b02a018),
                            hex(
                                    new NotifydEvent.MemberChange("10.20.0.7", 7, "10.20.0.7", "joined"),
                                    0x10bd9aff,
                                    0x6b02a01a),
                            hex(
                                    new NotifydEvent.MemberChange("10.20.0.7", 7, "10.20.0.7", "left"),
                                    0x10bd9b00,
                                    0x6b02a01a));
        }
    }

    @Test
    void longNamesAndHighIdsKeepTheirValues() {
        assertThat(hex(new NotifydEvent.LinkChange("n".repeat(300), -1, 2, 0, true), 1, 1))
                .contains("0482012c6e6e", "420500ffffffff");
    }

    @Test
    void allButClientsAreSentToThePortThatIsNamed() throws IOException {
        try (DatagramSocket collector = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"))) {
            collector.setSoTimeout(10_000);
            SnmpTrapSender sender = new SnmpTrapSender("udp:127.0.0.1:" + collector.getLocalPort(), "ours");
            sender.send(new NotifydEvent.ClientChange("node1", 1, "tool", true));
            sender.send(new NotifydEvent.QuorumChange("node1", 1, false));
            DatagramPacket trap = new DatagramPacket(new byte[512], 512);
            collector.receive(trap);
            assertThat(new String(trap.getData(), 0, trap.getLength(), StandardCharsets.ISO_8859_1))
                    .contains("ours")
                    .endsWith("not quorate");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tcp:localhost:162", "localhost:0", "localhost:70000", "[::1"})
    void aDestinationThatIsNoneIsNamed(String destination) {
        assertThatThrownBy(() -> new SnmpTrapSender(destination, "public"))
                .hasMessageContaining("'" + destination + "' is not");
    }
}
