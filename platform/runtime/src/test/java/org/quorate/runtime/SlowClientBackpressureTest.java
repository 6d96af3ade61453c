package org.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.ipc.libqb.IpcEventQueueLimits;

class SlowClientBackpressureTest {
    private static final int MIB = 1024 * 1024;

    private record Client(long waiting, long silentNanos) {}

    private final List<Client> clients = new ArrayList<>();
    private final List<Integer> told = new ArrayList<>();
    private final SlowClientBackpressure pace = new SlowClientBackpressure(
            (nowNanos, percent) -> told.add(percent),
            List.of((nowNanos, observer) ->
                    clients.forEach(client -> observer.onLag(client.waiting, client.silentNanos))));

    private int windowWith(Client... now) {
        clients.clear();
        clients.addAll(List.of(now));
        pace.afterInputs(0);
        return told.isEmpty() ? 100 : told.getLast();
    }

    private static Client reading(long waiting) {
        return new Client(waiting, IpcEventQueueLimits.READING_NANOS - 1);
    }

    @Test
    void theMoreWaitsTheLessComes() {
        assertThat(windowWith(reading(MIB))).isEqualTo(100);
        assertThat(windowWith(reading(2 * MIB))).isEqualTo(70);
        assertThat(windowWith(reading(MIB), reading(4 * MIB - 1))).isEqualTo(10);
        assertThat(windowWith(reading(4 * MIB))).isZero();
        assertThat(windowWith()).isEqualTo(100);
    }

    /**
     * The window closes before the client itself is throttled, so that a client that others have slowed down can still
     * send.
     */
    @Test
    void itIsClosedBeforeTheClientIsHeldBack() {
        assertThat(windowWith(reading(IpcEventQueueLimits.GENEROUS.holdBackBytes() / 2)))
                .isZero();
    }

    @Test
    void manyWithLittleEachCountTogether() {
        Client[] many = new Client[100];
        Arrays.fill(many, reading(MIB / 2));
        assertThat(windowWith(many)).isZero();
    }

    @Test
    void whoDoesNotReadHoldsUpNobody() {
        assertThat(windowWith(new Client(60 * MIB, IpcEventQueueLimits.READING_NANOS), reading(1000)))
                .isEqualTo(100);
        assertThat(told).isEmpty();
    }

    @Test
    void itLooksAgainUntilAllIsOpen() {
        assertThat(pace.nextDeadlineNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(windowWith(reading(2 * MIB))).isLessThan(100);
        assertThat(pace.nextDeadlineNanos()).isEqualTo(1_000_000);
        assertThat(windowWith(reading(2 * MIB))).isLessThan(100);
        assertThat(told).hasSize(1);
        assertThat(windowWith()).isEqualTo(100);
        assertThat(pace.nextDeadlineNanos()).isEqualTo(Long.MAX_VALUE);
    }
}
