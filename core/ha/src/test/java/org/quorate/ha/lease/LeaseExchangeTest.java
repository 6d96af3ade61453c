package org.quorate.ha.lease;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.StatusVersion;

final class LeaseExchangeTest {
    private static final Roster ROSTER = new Roster(
            IntStream.rangeClosed(1, 2)
                    .mapToObj(id -> new Roster.Member(id, "n" + id, 1, List.of()))
                    .toList(),
            1,
            0);

    private final Queue<Heartbeat> sent = new ArrayDeque<>();

    private LeaseExchange guard(int id, StatusVersion known) {
        ManagerWatch managers = new ManagerWatch();
        managers.note(known);
        return new LeaseExchange(
                new GuardConfig(id, ROSTER, 20, 5413, "key", true),
                id,
                (_, heartbeat) -> sent.add(heartbeat),
                managers,
                0);
    }

    private static GuardConfig configOf(int id, int nodes) {
        List<Roster.Member> members = IntStream.rangeClosed(1, nodes)
                .mapToObj(each -> new Roster.Member(each, "n" + each, 1, List.of()))
                .toList();
        return new GuardConfig(id, new Roster(members, 0, 0), 20, 5413, "key", true);
    }

    /** Nodes 1 and 2 have removed node 4, and are a majority of the new votes. Node 3 has not yet heard of the removal. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLeaseOfARemovedNodeHasExpiredOnlyIfNoRemainingGuardRenewsIt(boolean isRenewed) {
        Queue<Map.Entry<Integer, Heartbeat>> network = new ArrayDeque<>();
        Map<Integer, LeaseExchange> guards = new TreeMap<>();
        for (int id = 1; id <= 4; id++) {
            guards.put(
                    id,
                    new LeaseExchange(
                            configOf(id, 4),
                            id,
                            (to, heartbeat) -> network.add(Map.entry(to, heartbeat)),
                            new ManagerWatch(),
                            0));
        }
        LeaseExchange master = requireNonNull(guards.get(1));
        for (long now = 500; now <= 120_000; now += 500) {
            if (now == 5000) {
                master.configure(configOf(1, 3));
                requireNonNull(guards.get(2)).configure(configOf(2, 3));
            }
            for (int id = 1; id <= (isRenewed || now < 5000 ? 4 : 3); id++) {
                requireNonNull(guards.get(id)).request(17_000, true, now);
            }
            while (!network.isEmpty()) {
                Map.Entry<Integer, Heartbeat> datagram = network.remove();
                requireNonNull(guards.get(datagram.getKey())).receive(datagram.getValue(), now);
            }
        }

        assertThat(master.peers(120_000).removedExpiredAt()).isEqualTo(isRenewed ? Map.of() : Map.of(4, 120_000L));
    }

    /** A stateful firewall between the two guards passes only the holder's requests and their replies. */
    @Test
    void aGrantorLearnsTheVersionOfAHolderThatNeverAnswers() {
        StatusVersion newer = new StatusVersion(7, 3);
        LeaseExchange holder = guard(1, newer);
        LeaseExchange grantor = guard(2, new StatusVersion(7, 2));

        // Only the second request can quote a stamp of the grantor.
        for (long now : List.of(500L, 1000L)) {
            holder.request(17_000, true, now);
            grantor.receive(sent.remove(), now);
            holder.receive(sent.remove(), now);
        }

        GuardStatus.Peers peers = grantor.peers(1000);
        assertThat(peers.holders()).containsExactly(1);
        assertThat(peers.informing()).isEmpty();
        assertThat(peers.newest()).isEqualTo(newer);
    }
}
