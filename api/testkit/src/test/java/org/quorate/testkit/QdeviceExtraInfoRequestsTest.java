package org.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.log.Log;
import org.quorate.ipc.libqb.ClientConnection;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.ipc.message.VotequorumMessages;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.runtime.ipc.InProcessSessions;
import org.quorate.services.framework.ServiceId;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedClusterBuilder;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;

/** Sends the requests of corosync 3.2's libvotequorum (spec 40 §13) to a node's session. The Java client has no call for them. */
class QdeviceExtraInfoRequestsTest {
    private final SimulatedCluster cluster = SimulatedClusterBuilder.ofNodes(2).build(1, SimulationObserver.NONE);
    private final SimulatedNode node = cluster.node(1);
    private final List<byte[]> replies = new ArrayList<>();

    @Test
    void thereIsNoneAndNoneCanBeSet() {
        cluster.startAll();
        assertThat(cluster.runUntil(node::isQuorate, 60_000)).isTrue();
        IpcSession session =
                new InProcessSessions(node.node(), node::clockNanos, Log.NONE).open(ServiceId.VOTEQUORUM, new Client());

        assertThat(ask(session, IpcMessageHeader.request(10, 24))).isEqualTo("id 0, 24 bytes, error 12");
        assertThat(ask(session, IpcMessageHeader.request(11, 24))).isEqualTo("id 6, 32 bytes, error 12");
        assertThat(ask(session, IpcMessageHeader.request(12, 24))).isEqualTo("id 0, 24 bytes, error 7");

        assertThat(ask(
                        session,
                        new VotequorumMessages.DeviceRequest(VotequorumMessages.DEVICE_REGISTER, "Qdevice").encode()))
                .endsWith("error 1");
        assertThat(ask(session, IpcMessageHeader.request(10, 24))).isEqualTo("id 0, 24 bytes, error 19");
    }

    private String ask(IpcSession session, byte[] request) {
        node.input(_ -> session.onRequest(IpcMessageHeader.id(request, 0), request, 0, request.length));
        assertThat(cluster.runUntil(() -> !replies.isEmpty(), 60_000)).isTrue();
        byte[] reply = replies.removeFirst();
        return "id %d, %d bytes, error %d"
                .formatted(IpcMessageHeader.id(reply, 0), reply.length, IpcMessageHeader.error(reply, 0));
    }

    private final class Client implements ClientConnection {
        @Override
        public long number() {
            return 1;
        }

        @Override
        public PeerCredentials peer() {
            return PeerCredentials.NOBODY;
        }

        @Override
        public int bufferBytes() {
            return 1 << 20;
        }

        @Override
        public void reply(byte[] message, int length) {
            replies.add(Arrays.copyOf(message, length));
        }

        @Override
        public void event(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength) {
            throw new AssertionError("the client tracks nothing");
        }

        @Override
        public boolean isBehind() {
            return false;
        }

        @Override
        public boolean isOverwhelmed() {
            return false;
        }

        @Override
        public void holdByFlowControl(boolean hold) {
            assertThat(hold).isFalse();
        }
    }
}
