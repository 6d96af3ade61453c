package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.key.TotemKeys.HOLD_MS;
import static org.quorate.config.key.TotemKeys.MAX_NETWORK_DELAY_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_RETRANSMIT_MS;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.config.TotemParameters;
import org.quorate.config.key.TotemKeys;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.TotemHeader;

/** Tests the effect of each rarely used option of the totem section (spec 20 §9). */
class TotemOptionsTest {
    private static final int NODES = 3;
    private static final TotemParameters PLAIN = VirtualCluster.parameters(NODES);

    private static VirtualCluster ring(TotemParameters parameters) {
        VirtualCluster cluster = new VirtualCluster(NODES);
        for (int id = 1; id <= NODES; id++) {
            cluster.add(id, parameters).start();
        }
        assertThat(cluster.runUntil(cluster::isRingOfAll, 30_000)).isTrue();
        cluster.runFor(3000);
        return cluster;
    }

    private static TotemParameters heartbeat(int failures) {
        return TotemParameters.of(NODES, Map.of(TotemKeys.HEARTBEAT_FAILURES_ALLOWED, failures));
    }

    // ---- heartbeat_failures_allowed

    @Test
    void theHeartbeatNoticesACrashBeforeTheTokenTimeout() {
        int failures = 2;
        int timeoutMs = failures * PLAIN.get(TOKEN_RETRANSMIT_MS) + PLAIN.get(MAX_NETWORK_DELAY_MS);
        VirtualCluster cluster = ring(heartbeat(failures));
        assertThat(cluster.node(1).log).contains("total heartbeat_timeout (" + timeoutMs + " ms)");
        long crashed = cluster.nowNanos();
        cluster.node(3).crash();
        assertThat(cluster.runUntil(() -> cluster.node(2).totem().state() == TotemState.GATHER, 20_000))
                .isTrue();
        long noticedMs = (cluster.nowNanos() - crashed) / VirtualCluster.MS;
        // As observed with corosync 3.1.7 in an idle ring, a token that is being held still passes this node once.
        assertThat(noticedMs).isBetween((long) timeoutMs - PLAIN.get(HOLD_MS), timeoutMs + PLAIN.get(HOLD_MS) + 1L);
        assertThat(timeoutMs + PLAIN.get(HOLD_MS)).isLessThan(PLAIN.get(TOKEN_MS) - PLAIN.get(TOKEN_RETRANSMIT_MS));
        assertThat(cluster.runUntil(() -> cluster.isRingOf(1, 2), 20_000)).isTrue();
        assertThat(cluster.node(2).log).contains("HeartBeat Timer expired Invoking token loss mechanism in state 1 ");
    }

    @Test
    void theHeartbeatLeavesAnIdleRingAlone() {
        VirtualCluster cluster = ring(heartbeat(1));
        long formed = cluster.node(1).totem().stats().operationalEntered();
        cluster.runFor(60_000);
        assertThat(cluster.isRingOfAll()).isTrue();
        assertThat(cluster.node(1).totem().stats().operationalEntered()).isEqualTo(formed);
    }

    @Test
    void aHeartbeatThatIsNoFasterThanTheTokenIsOff() {
        VirtualCluster cluster = ring(heartbeat(10));
        assertThat(cluster.node(1).log)
                .contains("heartbeat timeout should be less than the token timeout. Heartbeat is disabled!!");
        long crashed = cluster.nowNanos();
        cluster.node(3).crash();
        assertThat(cluster.runUntil(() -> cluster.node(2).totem().state() == TotemState.GATHER, 20_000))
                .isTrue();
        assertThat((cluster.nowNanos() - crashed) / VirtualCluster.MS)
                .isGreaterThan(PLAIN.get(TOKEN_MS) - PLAIN.get(TOKEN_RETRANSMIT_MS));
        assertThat(cluster.node(2).log).noneMatch(line -> line.startsWith("HeartBeat Timer expired"));
    }

    // ---- send_join

    @Test
    void joinsAreSpreadOverTheConfiguredTime() {
        int boundMs = 300;
        VirtualCluster cluster = new VirtualCluster(NODES);
        Map<Integer, Long> firstJoinMs = new TreeMap<>();
        cluster.filter = (from, to, packet) -> {
            if (TotemHeader.type(packet, 0) == MessageType.MEMB_JOIN.number()) {
                firstJoinMs.putIfAbsent(from, cluster.nowNanos() / VirtualCluster.MS);
            }
            return true;
        };
        for (int id = 1; id <= NODES; id++) {
            cluster.add(id, TotemParameters.of(NODES, Map.of(TotemKeys.SEND_JOIN_MS, boundMs)))
                    .start();
        }
        assertThat(cluster.runUntil(cluster::isRingOfAll, 30_000)).isTrue();
        assertThat(firstJoinMs.values())
                .hasSize(NODES)
                .allMatch(ms -> ms <= boundMs)
                .doesNotHaveDuplicates();
    }

    // ---- cancel_token_hold_on_retransmit

    @Test
    void aHeldTokenIsLetGoForARetransmission() {
        long heldMs = msToRepair(false);
        long releasedMs = msToRepair(true);
        assertThat(releasedMs).isLessThan(heldMs - PLAIN.get(HOLD_MS) / 2);
    }

    /**
     * Measures the time from sending a message that all others miss to its delivery at node 3, in an idle ring that
     * holds its token after two rotations. The request has to pass node 1, which holds the token.
     */
    private static long msToRepair(boolean cancelHold) {
        VirtualCluster cluster = ring(TotemParameters.of(
                NODES,
                Map.of(
                        TotemKeys.SEQNO_UNCHANGED_CONST,
                        1,
                        TotemKeys.CANCEL_TOKEN_HOLD_ON_RETRANSMIT,
                        cancelHold ? 1 : 0)));
        Set<Integer> lost = new TreeSet<>();
        cluster.filter = (from, to, packet) ->
                from != 2 || TotemHeader.type(packet, 0) != MessageType.MCAST.number() || !lost.add(to);
        long sent = cluster.nowNanos();
        cluster.node(2).send("precious");
        assertThat(cluster.runUntil(() -> cluster.node(3).messages().contains("2:precious"), 30_000))
                .isTrue();
        assertThat(lost).containsExactly(1, 3);
        return (cluster.nowNanos() - sent) / VirtualCluster.MS;
    }
}
