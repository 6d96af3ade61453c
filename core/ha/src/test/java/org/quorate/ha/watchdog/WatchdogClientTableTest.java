package org.quorate.ha.watchdog;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatchdogClientTableTest {
    private final List<String> log = new ArrayList<>();
    private final WatchdogClientTable clientTable = new WatchdogClientTable((_, message) -> log.add(message));

    @BeforeEach
    void connect() {
        clientTable.connect(1, 4711, 100_000);
    }

    private void send(String text, long now) {
        clientTable.receive(1, text.getBytes(US_ASCII), text.length(), now);
    }

    @Test
    void anUpdateOfProxmoxCountsFromItsArrival() {
        send("\0", 130_000);
        assertThat(clientTable.mayFeed(190_000)).isTrue();
        assertThat(clientTable.mayFeed(190_001)).isFalse();
        assertThat(log)
                .endsWith(
                        "client (PID 4711) watchdog is about to expire",
                        "client (PID 4711) watchdog expired - disable watchdog updates");
    }

    @Test
    void aStampDatesTheUpdateBackEvenIfItArrivesInPieces() {
        send("@110", 150_000);
        send("000\n", 151_000);
        assertThat(clientTable.mayFeed(170_000)).isTrue();
        assertThat(clientTable.mayFeed(170_001)).isFalse();
    }

    @Test
    void aStampInTheFutureCountsAsNow() {
        send("@" + "9".repeat(40) + "\n", 120_000);
        assertThat(clientTable.mayFeed(180_001)).isFalse();
    }

    @Test
    void neitherALateUpdateNorACleanCloseUndoesAnExpiry() {
        send("\0V", 161_000);
        clientTable.disconnect(1);
        assertThat(clientTable.mayFeed(161_000)).isFalse();
        assertThat(clientTable.isActive()).isTrue();
    }

    @Test
    void onlyAConnectionThatEndsWithTheMagicByteIsClosedCleanly() {
        send("V", 101_000);
        clientTable.disconnect(1);
        assertThat(clientTable.isActive()).isFalse();
        assertThat(clientTable.mayFeed(900_000)).isTrue();

        clientTable.connect(1, 4711, 900_000);
        send("V\0", 901_000);
        clientTable.disconnect(1);
        assertThat(clientTable.mayFeed(901_000)).isFalse();
    }

    @Test
    void tooManyClientsAreRefusedWithoutAReset() {
        for (int id = 2; id <= WatchdogClientTable.MAX_CLIENTS; id++) {
            assertThat(clientTable.connect(id, id, 100_000)).isTrue();
        }
        assertThat(clientTable.connect(0, 1, 100_000)).isFalse();
        assertThat(clientTable.mayFeed(100_000)).isTrue();
    }
}
