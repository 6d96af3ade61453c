package org.quorate.posix.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.IpAddress;
import org.quorate.posix.Errno;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.net.UdpSocket.Fragmentation;

/** Checks that with kernel fragmentation a datagram arrives whole, however small the MTU is. */
class KernelFragmentationTest {
    private static final int MTU = 1280;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final RecordingDatagramHandler handler = new RecordingDatagramHandler();

    @ParameterizedTest
    @CsvSource({"127.0.0.1,true", "127.0.0.1,false", "::1,true", "::1,false"})
    void datagramsAboveTheMtuArriveWhole(String address, boolean offload) throws Exception {
        NetworkNamespace.call(() -> {
            NetworkNamespace.ip("link set lo mtu " + MTU + " up");
            exchange(IpAddress.of(address), offload);
            return null;
        });
    }

    private void exchange(IpAddress ip, boolean offload) throws Exception {
        byte[] bytes = new byte[100_000];
        new Random(1).nextBytes(bytes);
        UdpAddress any = new UdpAddress(ip, 0);
        try (UdpSocket from = UdpSocket.open(any, Fragmentation.BY_KERNEL, offload);
                UdpSocket to = UdpSocket.open(any, Fragmentation.BY_KERNEL, offload);
                UdpSendBatch sender = new UdpSendBatch(from, 1 << 18, 64)) {
            // This sends a run of one size, as a busy ring does, then a single datagram, and then one that is too large
            // for UDP.
            sender.add(to.local(), bytes, 0, 10 * 1455, 1455);
            sender.add(to.local(), bytes, 10 * 1455, 9000, 9000);
            sender.add(to.local(), bytes, 0, 70_000, 70_000);
            sender.add(to.local(), bytes, 10 * 1455 + 9000, 20, 20);
            StringBuilder errors = new StringBuilder();
            assertThat(sender.flush((entry, destination, errno) ->
                            errors.append(entry).append(' ').append(Errno.name(errno))))
                    .isZero();
            assertThat(errors).hasToString("2 EMSGSIZE");
            receive(to, 12);
        }
        assertThat(handler.sizes())
                .startsWith(1455, 1455)
                .endsWith(1455, 9000, 20)
                .hasSize(12);
        assertThat(handler.joined()).isEqualTo(Arrays.copyOf(bytes, 10 * 1455 + 9000 + 20));
    }

    private void receive(UdpSocket socket, int count) throws Exception {
        try (Epoll epoll = new Epoll(1);
                UdpReceiveBatch batch = new UdpReceiveBatch(16)) {
            epoll.add(socket.fd(), Epoll.IN, 0);
            while (handler.datagrams.size() < count && epoll.await(PATIENCE_NANOS) > 0) {
                assertThat(batch.receive(socket, handler)).isNotNegative();
            }
        }
    }
}
