package org.quorate.client.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.replicated.ClusterLock;
import org.quorate.ipc.message.CfgMessages;
import org.quorate.ipc.message.CpgDataMessages;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.HeaderOnlyResponse;
import org.quorate.ipc.message.NumberResponse;
import org.quorate.ipc.message.QuorumMessages;

/** A lock is lost as soon as its own node lacks quorum, although the group has reported no change. */
class QuorumLossTest {
    private static final int NODE = 1;
    private static final int PID = 77;
    private static final RingId RING = new RingId(NODE, 8);
    private static final int[] NODES = {1, 2};
    private static final byte[] GROUP = "quorate-lock/backup".getBytes(UTF_8);

    private final FakeConnection cfg = new FakeConnection();
    private final FakeConnection quorum = new FakeConnection();
    private final FakeConnection cpg = new FakeConnection();
    private final CountDownLatch lost = new CountDownLatch(1);
    private Cluster cluster;
    private ClusterLock lock;
    private ClusterLock.Grant grant;

    @BeforeEach
    void holdTheLock() {
        int ok = StatusCode.OK.number();
        cfg.answer(new NumberResponse(CfgMessages.LOCAL_GET_RESPONSE, ok, NODE));
        quorum.answer(new HeaderOnlyResponse(1, ok));
        quorum.event(new QuorumMessages.QuorumV1(true, RING, NODES));
        cpg.answer(new HeaderOnlyResponse(1, ok));
        List<CpgMessages.Member> own = List.of(new CpgMessages.Member(NODE, PID, 1));
        cpg.event(new CpgMessages.ConfigurationChange(GROUP, own, List.of(), own));
        cpg.event(new CpgMessages.TotemConfiguration(RING, NODES));
        cpg.onSend = this::deliver;
        cluster = new ConnectedCluster(
                service -> switch (service) {
                    case QUORUM -> quorum;
                    case CPG -> cpg;
                    case CFG -> cfg;
                    case CMAP, VOTEQUORUM -> throw new ClusterUnavailableException("no " + service);
                },
                ConnectOptions.DEFAULT.withPid(PID).withReconnect(ReconnectPolicy.NEVER));
        lock = ClusterLock.join(cluster, "backup");
        grant = lock.acquire(Duration.ofSeconds(30));
        grant.onLost(lost::countDown);
    }

    private void deliver(byte[] multicast) {
        int length = CpgDataMessages.Multicast.payloadLength(multicast, 0, multicast.length);
        byte[] event = Arrays.copyOf(CpgDataMessages.Deliver.head(GROUP), CpgDataMessages.Deliver.PAYLOAD + length);
        CpgDataMessages.Deliver.putSender(event, NODE, PID, length);
        System.arraycopy(multicast, CpgDataMessages.Multicast.PAYLOAD, event, CpgDataMessages.Deliver.PAYLOAD, length);
        cpg.events.add(event);
    }

    @AfterEach
    void disconnect() {
        cpg.abandon();
        lock.close();
        cluster.close();
    }

    private void assertLost() throws InterruptedException {
        assertThat(lost.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(grant.isHeld()).isFalse();
    }

    /** A quorum device's vote or a lease can expire while the ring is broken and no new one has formed. */
    @Test
    void whileTheRingDeliversNothing() throws InterruptedException {
        cpg.onSend = multicast -> {};
        quorum.event(new QuorumMessages.QuorumV1(false, RING, NODES));
        assertLost();
    }

    @Test
    void whenTheNodeDoesNotSayWhoHasStayedInANewRing() throws InterruptedException {
        quorum.event(new QuorumMessages.QuorumV1(true, new RingId(NODE, 16), NODES));
        assertLost();
    }

    @Test
    void whenOnlyTheConnectionToTheQuorumServiceIsLost() throws InterruptedException {
        quorum.abandon();
        assertLost();
    }
}
