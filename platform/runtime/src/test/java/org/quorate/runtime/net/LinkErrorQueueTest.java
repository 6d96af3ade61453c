package org.quorate.runtime.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.IpAddress;
import org.quorate.knet.SendError;

/** Tests that one send failure is one input of the node, however often and in whatever way the kernel reports it. */
class LinkErrorQueueTest {
    private final LinkErrorQueue errors = new LinkErrorQueue();
    private final List<String> told = new ArrayList<>();
    private final LinkSocketListener events = new LinkSocketListener() {
        @Override
        public void onDatagram(int link, IpAddress source, int port, byte[] buffer, int offset, int length) {
            throw new AssertionError("no datagram");
        }

        @Override
        public void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost) {
            told.add(link + " " + hostId + " " + kind + " " + kernelMtu + " x" + lost);
        }

        @Override
        public void onPeerError(int link, IpAddress destination, IpAddress offender, String text) {
            told.add(link + " " + destination + " " + text);
        }
    };

    @Test
    void theSizeFromTheErrorQueueIsToldOnce() {
        for (int attempt = 0; attempt < 3; attempt++) {
            errors.sendFailed(0, 2, SendError.MESSAGE_TOO_BIG, 1500, 0);
        }
        errors.sendFailed(0, 2, SendError.MESSAGE_TOO_BIG, 0, 1);
        errors.sendFailed(0, 2, SendError.MESSAGE_TOO_BIG, 0, 1);
        assertThat(errors.deliver(events)).isTrue();
        assertThat(told).containsExactly("0 2 MESSAGE_TOO_BIG 1500 x2");
        assertThat(errors.deliver(events)).isFalse();
    }

    @Test
    void differentRefusalsAreAllTold() {
        errors.sendFailed(0, 2, SendError.MESSAGE_TOO_BIG, 1500, 1);
        errors.sendFailed(1, 2, SendError.MESSAGE_TOO_BIG, 1500, 1);
        errors.sendFailed(0, 3, SendError.MESSAGE_TOO_BIG, 1500, 1);
        errors.sendFailed(0, 2, SendError.MESSAGE_TOO_BIG, 1300, 1);
        errors.sendFailed(0, 2, SendError.NOT_PERMITTED, 0, 1);
        assertThat(errors.deliver(events)).isTrue();
        assertThat(told)
                .containsExactly(
                        "0 2 MESSAGE_TOO_BIG 1500 x1",
                        "1 2 MESSAGE_TOO_BIG 1500 x1",
                        "0 3 MESSAGE_TOO_BIG 1500 x1",
                        "0 2 MESSAGE_TOO_BIG 1300 x1",
                        "0 2 NOT_PERMITTED 0 x1");
    }
}
