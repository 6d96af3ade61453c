package org.quorate.ha.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.ha.StatusVersion;

/** Two guards with a stateful firewall between them, which passes only the holder's requests and their replies. */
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
