package org.quorate.posix.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.IpAddress;
import org.quorate.posix.Errno;
import org.quorate.posix.net.UdpSocket.Fragmentation;

/** One socket sends through two interfaces, as in a routed mesh, and the queue of the first accepts nothing. */
class StuckInterfaceTest {
    private static final UdpAddress STUCK = new UdpAddress(IpAddress.of("10.9.0.2"), 5405);
    private static final UdpAddress HEALTHY = new UdpAddress(IpAddress.of("10.9.1.2"), 5405);
    private static final String BLOCK = "qdisc add dev card0 root pfifo limit 0";

    private final List<UdpAddress> lost = new ArrayList<>();

    @Test
    void aFullQueueIsWaitedForOnlyOnce() throws Exception {
        NetworkNamespace.call(() -> {
            for (int card = 0; card < 2; card++) {
                NetworkNamespace.ip("link add card" + card + " up arp off type veth peer name peer" + card);
                NetworkNamespace.ip("link set peer" + card + " up");
                NetworkNamespace.ip("address add 10.9." + card + ".1/24 dev card" + card);
            }
            try (UdpSocket socket =
                            UdpSocket.open(new UdpAddress(IpAddress.of("10.9.0.1"), 5405), Fragmentation.FORBIDDEN);
                    UdpSendBatch batch = new UdpSendBatch(socket, 1 << 17, 64)) {
                NetworkNamespace.tc(BLOCK);
                assertThat(pausesToSendToBoth(batch)).isEqualTo(UdpSendBatch.MAX_FRUITLESS_FLUSHES);
                assertThat(pausesToSendToBoth(batch)).isZero();

                NetworkNamespace.tc("qdisc del dev card0 root");
                assertThat(pausesToSendToBoth(batch)).isZero();
                assertThat(lost).containsExactly(STUCK, STUCK);

                NetworkNamespace.tc(BLOCK);
                assertThat(pausesToSendToBoth(batch)).isEqualTo(UdpSendBatch.MAX_FRUITLESS_FLUSHES);
            }
            return null;
        });
    }

    private int pausesToSendToBoth(UdpSendBatch batch) {
        batch.add(STUCK, new byte[3000], 0, 3000, 1000);
        batch.add(HEALTHY, new byte[100], 0, 100, 100);
        int pauses = 0;
        while (pauses < 1000 && batch.flush((_, to, _) -> lost.add(to)) == Errno.ENOBUFS) {
            pauses++;
        }
        return pauses;
    }
}
