package org.quorate.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.agent.http.ConnectionLimiter.Activity;

class ConnectionLimiterTest {
    private static final Client NODE = new Client("node", Client.Kind.NODE);

    private final ConnectionLimiter<Integer> limiter = new ConnectionLimiter<>();
    private final Map<Integer, Client> open = new HashMap<>();
    private int next;

    private static Client stranger(int number) {
        return new Client("stranger " + number, Client.Kind.STRANGER);
    }

    /** Returns whether the connection is admitted. */
    private boolean connect(Client client, boolean isBusy) {
        return connect(client, isBusy ? Activity.BUSY : Activity.IDLE);
    }

    private boolean connect(Client client, Activity activity) {
        open.put(++next, client);
        limiter.admit(next, client).ifPresent(open::remove);
        limiter.setActivity(next, activity);
        return open.containsKey(next);
    }

    private int count(Client client) {
        return Collections.frequency(open.values(), client);
    }

    @Test
    void aClientAtItsLimitLosesItsOldestIdleConnectionOrIsRefused() {
        connect(stranger(1), true);
        for (int i = 1; i < 10 * ConnectionLimiter.PER_CLIENT; i++) {
            assertThat(connect(stranger(1), false)).isTrue();
        }
        assertThat(open).hasSize(ConnectionLimiter.PER_CLIENT).containsKey(1);
        open.keySet().forEach(connection -> limiter.setActivity(connection, Activity.BUSY));
        assertThat(connect(stranger(1), false)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"4, true", "40, true", "40, false", "2560, false", "2560, true"})
    void strangersLockOutNeitherANodeNorEachOther(int strangers, boolean areBusy) {
        connect(NODE, false);
        for (int i = 0; i < 10 * ConnectionLimiter.PER_ROOM; i++) {
            connect(stranger(i % strangers), areBusy);
        }
        assertThat(open).hasSize(ConnectionLimiter.PER_ROOM + 1);
        assertThat(connect(stranger(-1), true)).isTrue();
        assertThat(connect(NODE, true)).isTrue();
        assertThat(count(NODE)).isEqualTo(2);
    }

    @Test
    void aFloodDoesNotEvictTheOneConnectionOfAnotherClient() {
        connect(stranger(-1), false);
        for (int i = 0; i < 10 * ConnectionLimiter.PER_ROOM; i++) {
            connect(stranger(i % 40), false);
        }
        assertThat(count(stranger(-1))).isEqualTo(1);
    }

    @Test
    void addressesThatAMachineCanChooseAreOneClient() {
        Function<String, Client> of =
                text -> Client.of(InetAddress.ofLiteral(text), InetAddress.ofLiteral("fd00::1")::equals);
        assertThat(of.apply("127.0.0.2")).isEqualTo(of.apply("::1"));
        assertThat(of.apply("fd00::2")).isEqualTo(of.apply("fd00::3")).isNotEqualTo(of.apply("fd00:0:0:1::2"));
        assertThat(of.apply("10.0.0.1")).isNotEqualTo(of.apply("10.0.0.2"));
        assertThat(of.apply("fd00::1").kind()).isEqualTo(Client.Kind.NODE);
    }

    @ParameterizedTest
    @EnumSource
    void aFloodFromEverNewAddressesDoesNotDisplaceAClientThatHasLoggedIn(Activity flood) {
        connect(stranger(-1), Activity.IDLE);
        limiter.markAuthenticated(next);
        for (int i = 1; i <= 10 * ConnectionLimiter.PER_ROOM; i++) {
            connect(stranger(i), flood);
            if (i % 500 == 0) {
                connect(stranger(-1), Activity.IDLE);
            }
        }
        assertThat(count(stranger(-1))).isEqualTo(6);
    }

    @Test
    void queuedLoginsGiveWayToAHandshakeAndToTheirOwnMachine() {
        connect(stranger(-1), Activity.IDLE);
        for (int i = 0; i < 10 * ConnectionLimiter.PER_ROOM; i++) {
            connect(stranger(i), Activity.QUEUED);
            connect(NODE, Activity.QUEUED);
        }
        assertThat(count(stranger(-1))).isEqualTo(1);
        assertThat(connect(NODE, Activity.BUSY)).isTrue();
    }
}
