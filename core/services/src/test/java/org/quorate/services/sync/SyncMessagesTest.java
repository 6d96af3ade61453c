package org.quorate.services.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;
import org.quorate.services.virtual.GoldenMessage;

class SyncMessagesTest {
    @Test
    void serviceBuild() {
        GoldenMessage golden = GoldenMessage.load("sync-service-build");
        SyncServiceListMessage expected = new SyncServiceListMessage(new RingId(1, 9), new int[] {0, 2, 3, 5});
        assertThat(SyncServiceListMessage.decode(Endian.LITTLE, golden.shifted(8), 8, 552))
                .isEqualTo(expected);
        assertThat(expected.encode()).isEqualTo(golden.only(0, 4, 8, 12, 16, 36, 40, 552));
    }

    @Test
    void barrier() {
        GoldenMessage golden = GoldenMessage.load("sync-barrier");
        SyncBarrierMessage expected = new SyncBarrierMessage(new RingId(1, 9));
        assertThat(SyncBarrierMessage.decode(Endian.LITTLE, golden.shifted(8), 8, 32))
                .isEqualTo(expected);
        assertThat(expected.encode()).isEqualTo(golden.only(0, 4, 8, 12, 16, 28));
    }

    @Test
    void impossibleCountsAreRefused() {
        byte[] message = new SyncServiceListMessage(new RingId(1, 9), new int[0]).encode();
        Endian.LITTLE.putInt(message, 32, 129);
        assertThat(SyncServiceListMessage.decode(Endian.LITTLE, message, 0, message.length))
                .isNull();
        Endian.LITTLE.putInt(message, 32, -1);
        assertThat(SyncServiceListMessage.decode(Endian.LITTLE, message, 0, message.length))
                .isNull();
    }
}
