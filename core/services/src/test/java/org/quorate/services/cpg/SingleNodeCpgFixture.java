package org.quorate.services.cpg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.quorate.base.IpAddress;
import org.quorate.base.RingId;
import org.quorate.base.log.Log;
import org.quorate.base.time.TimerQueue;
import org.quorate.base.wire.Endian;
import org.quorate.config.cmap.Cmap;
import org.quorate.services.framework.ClientFlowControl;
import org.quorate.services.framework.NodeAddressLookup;
import org.quorate.services.framework.ServiceCounters;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.virtual.LimitedRing;

/** Runs the cpg service of node 5 without a ring. The test decides what is delivered, and sees what is sent. */
final class SingleNodeCpgFixture {
    static final int NODE = 5;
    static final int[] ALONE = {NODE};

    private final LimitedRing ring = new LimitedRing();
    final List<byte[]> sent = ring.sent;
    private final NodeAddressLookup nobody = new NodeAddressLookup() {
        @Override
        public String addressText(int nodeId) {
            return "";
        }

        @Override
        public List<IpAddress> addresses(int nodeId) {
            return List.of();
        }
    };
    final TimerQueue timers = new TimerQueue();
    boolean isInSync;
    boolean isCongested;
    private final ClientFlowControl flowControl = new ClientFlowControl() {
        @Override
        public boolean isInSync() {
            return isInSync;
        }

        @Override
        public boolean isCongested() {
            return isCongested;
        }
    };
    final CpgService service = new CpgService(
            NODE,
            nobody,
            timers,
            Log.NONE,
            new ServiceMessageSender(ring, new ServiceCounters(new Cmap())),
            flowControl);

    /** Runs the first round, with this node as the only member. */
    SingleNodeCpgFixture() {
        ring.room = Integer.MAX_VALUE;
        service.syncInit(new int[0], ALONE, new RingId(NODE, 4));
        tellDownList(NODE);
        service.syncActivate();
        sent.clear();
    }

    void tellDownList(int node) {
        tell(node, CpgDownListMessage.FUNCTION, new CpgDownListMessage(1, new int[0]).encode());
    }

    void tell(int node, int function, byte[] message) {
        assertThat(service.onMessage(function, node, Endian.LITTLE, message, 0, message.length))
                .isTrue();
    }
}
