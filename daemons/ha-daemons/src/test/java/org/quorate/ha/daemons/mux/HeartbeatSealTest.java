package org.quorate.ha.daemons.mux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.lease.Heartbeat;

class HeartbeatSealTest {
    static final Heartbeat REQUEST = new Heartbeat.Request(
            1, new Heartbeat.Stamp(7, 1000), 18_000, true, new Heartbeat.Stamp(9, 500), StatusVersion.NONE);

    private final HeartbeatSocket.Seal seal = new HeartbeatSocket.Seal("the key of the cluster");
    private final byte[] datagram = seal.close(2, REQUEST);

    @Test
    void onlyTheReceiverWithTheSameKeyAcceptsAHeartbeat() {
        assertThat(seal.open(2, datagram, datagram.length)).contains(REQUEST);
        assertThat(seal.open(3, datagram, datagram.length)).isEmpty();
        assertThat(new HeartbeatSocket.Seal("another key").open(2, datagram, datagram.length))
                .isEmpty();
    }

    @Test
    void everyChangedBitAndEveryTruncationIsRefused() {
        for (int at = 0; at < datagram.length; at++) {
            assertThat(seal.open(2, datagram, at)).isEmpty();
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] changed = datagram.clone();
                changed[at] ^= (byte) (1 << bit);
                assertThat(seal.open(2, changed, changed.length)).isEmpty();
            }
        }
        assertThat(seal.open(2, datagram, datagram.length)).contains(REQUEST);
    }
}
