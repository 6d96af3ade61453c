package org.quorate.ha.daemons.mux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.lease.Roster;

@Timeout(60)
class HeartbeatSocketTest {
    private static final String KEY = "the key of the cluster";
    private static final Heartbeat REQUEST = HeartbeatSealTest.REQUEST;

    /** The first address of node 1 is on no interface, as if that link were down. */
    private static final Roster ROSTER = new Roster(
            List.of(
                    new Roster.Member(1, "one", 1, List.of("192.0.2.77", "127.0.1.1", "127.0.2.1")),
                    new Roster.Member(2, "two", 1, List.of("127.0.0.2", "127.0.1.2", "127.0.2.2"))),
            0,
            0);

    @Test
    void aHeartbeatLeavesFromWhereThePeerSendsItsOwn() throws IOException, InterruptedException {
        BlockingQueue<Heartbeat> received = new LinkedBlockingQueue<>();
        List<String> warnings = new ArrayList<>();
        try (DatagramSocket peer = new DatagramSocket(new InetSocketAddress("127.0.2.2", 0))) {
            peer.setOption(StandardSocketOptions.SO_REUSEPORT, true).setSoTimeout(60_000);
            int port = peer.getLocalPort();
            try (HeartbeatSocket socket = new HeartbeatSocket(
                    new GuardConfig(1, ROSTER, 20, port, KEY, true), received::add, warnings::add)) {
                socket.send(2, REQUEST);
                DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
                peer.receive(packet);
                assertThat(packet.getSocketAddress()).isEqualTo(new InetSocketAddress("127.0.2.1", port));

                packet.setData(new HeartbeatSocket.Seal(KEY).close(1, REQUEST));
                peer.send(packet);
                assertThat(received.take()).isEqualTo(REQUEST);
                assertThat(warnings).singleElement().asString().startsWith("cannot send heartbeats to 127.0.0.2");
            }
        }
    }
}
