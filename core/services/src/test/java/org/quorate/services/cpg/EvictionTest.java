package org.quorate.services.cpg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.services.cpg.SingleNodeCpgFixture.NODE;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.Endian;
import org.quorate.services.framework.ServiceHeader;

/** Tests the eviction of a pmxcfs that does not answer a probe (spec 30 §3.9). */
class EvictionTest {
    private static final GroupName DATABASE = GroupName.of("pve_dcdb_v1\0");
    private static final GroupName STATUS = GroupName.of("pve_kvstore_v1\0");
    private static final int PID = 77;
    private static final int PEER_PID = 78;
    private static final byte[] ALIVE = extension(0x5104);
    private static final byte[] PROBE = extension(0x5103, 2, 9, 9, NODE, PID);

    private final SingleNodeCpgFixture node = new SingleNodeCpgFixture();
    private final List<String> events = new ArrayList<>();
    private final CpgConnection peer = join(DATABASE, PEER_PID, 0);

    private static byte[] extension(int type, int... body) {
        ByteBuffer message = ByteBuffer.allocate(48 + 4 * body.length).order(ByteOrder.LITTLE_ENDIAN);
        message.putInt(type).putInt(1).putInt(16, 0x51554f52).position(48);
        Arrays.stream(body).forEach(message::putInt);
        return message.array();
    }

    private CpgConnection join(GroupName name, int pid, int flags) {
        CpgConnection client = node.service.connect(new NoOpCpgListener() {
            @Override
            public void onMessage(GroupName group, int nodeId, int sender, byte[] buffer, int offset, int length) {
                events.add(pid + " receives from " + sender);
            }

            @Override
            public void onConfigurationChange(
                    GroupName group, List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined) {
                left.forEach(member -> events.add(pid + " sees " + member.pid() + " leave: " + member.reason()));
            }
        });
        assertThat(node.service.join(client, name, pid, flags)).isEqualTo(StatusCode.OK);
        deliver();
        return client;
    }

    private CpgConnection probedClient() {
        CpgConnection client = join(DATABASE, PID, CpgService.EVICTABLE);
        send(peer, PROBE);
        return client;
    }

    private void send(CpgConnection from, byte[] message) {
        assertThat(node.service.multicast(from, message, 0, message.length)).isEqualTo(StatusCode.OK);
        deliver();
    }

    private void deliver() {
        while (!node.sent.isEmpty()) {
            byte[] message = node.sent.removeFirst();
            node.tell(NODE, ServiceHeader.id(Endian.LITTLE, message, 0) & 0xFFFF, message);
        }
        node.service.audit();
    }

    private void jump(int millis) {
        node.timers.setNow(node.timers.nowNanos() + millis * 1_000_000L);
        boolean _ = node.timers.expireNext();
        deliver();
    }

    private boolean isMemberAfter(int millis) {
        for (int passed = 0; passed < millis; passed += 100) {
            jump(100);
        }
        return node.service.membership(DATABASE).stream().anyMatch(member -> member.pid() == PID);
    }

    @Test
    void aRepeatedProbeDoesNotPostponeTheEvictionFromBothGroups() {
        GroupName other = GroupName.of("other");
        join(other, PID, 0);
        join(STATUS, PID, 0);
        probedClient();
        assertThat(isMemberAfter(1400)).isTrue();
        send(peer, PROBE);

        assertThat(isMemberAfter(100)).isFalse();
        assertThat(node.service.membership(STATUS)).isEmpty();
        assertThat(node.service.membership(other)).hasSize(1);
    }

    @Test
    void itsLeaveIsTheLastEventOfAnEvictedConnectionEvenIfTheProcessRejoins() {
        CpgConnection evicted = probedClient();
        events.clear();
        assertThat(isMemberAfter(1500)).isFalse();
        send(peer, ALIVE);
        join(DATABASE, PID, 0);
        send(evicted, ALIVE);
        node.service.disconnect(evicted);

        assertThat(isMemberAfter(5000)).isTrue();
        assertThat(events).containsExactly("77 sees 77 leave: 5", "78 sees 77 leave: 5", "78 receives from 78");
    }

    @Test
    void onlyAClientThatHasOptedInIsEvicted() {
        CpgConnection client = join(DATABASE, PID, 0);
        send(peer, PROBE);
        assertThat(isMemberAfter(5000)).isTrue();

        send(client, ALIVE);
        assertThat(isMemberAfter(5000)).isTrue();
        send(peer, PROBE);
        assertThat(isMemberAfter(1500)).isFalse();
    }

    @Test
    void everyAttemptToSendIsASignOfLife() {
        CpgConnection client = probedClient();
        for (Runnable attempt : List.<Runnable>of(
                () -> send(client, new byte[1]),
                () -> node.service.multicastFragment(client, CpgMulticastMessage.FIRST, 9, new byte[1], 0, 1),
                () -> node.service.onSendAttempt(client))) {
            send(peer, PROBE);
            assertThat(isMemberAfter(1400)).isTrue();
            attempt.run();
            assertThat(isMemberAfter(5000)).isTrue();
        }
    }

    @Test
    void neitherASynchronizationNorAStallOfTheDaemonCounts() {
        probedClient();
        assertThat(isMemberAfter(1000)).isTrue();
        jump(60_000);
        node.isInSync = true;
        assertThat(isMemberAfter(60_000)).isTrue();
        node.isInSync = false;

        assertThat(isMemberAfter(500)).isTrue();
        assertThat(isMemberAfter(100)).isFalse();
    }

    @Test
    void aCongestedSendQueueExtendsTheTimeoutTo30Seconds() {
        probedClient();
        node.isCongested = true;

        assertThat(isMemberAfter(29_900)).isTrue();
        assertThat(isMemberAfter(100)).isFalse();
    }

    @Test
    void malformedProbesAndProbesForOthersAreIgnored() {
        join(DATABASE, PID, CpgService.EVICTABLE);
        for (int length = 0; length < PROBE.length; length++) {
            send(peer, Arrays.copyOf(PROBE, length));
        }
        for (int count : new int[] {0, 2, -1, 0x20000001}) {
            send(peer, extension(0x5103, count, NODE, PID));
        }
        send(peer, extension(0x5103, 2, NODE + 1, PID, NODE, PID + 5));
        byte[] unmarked = PROBE.clone();
        unmarked[16] = 0;
        send(peer, unmarked);

        assertThat(isMemberAfter(5000)).isTrue();
    }
}
