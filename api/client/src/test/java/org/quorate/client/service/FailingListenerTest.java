package org.quorate.client.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.client.ListenerFailedException;
import org.quorate.client.ReconnectPolicy;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.HeaderOnlyResponse;

/** Checks that a member whose listener throws learns that its membership has ended, and why. */
class FailingListenerTest {
    private static final int NODE = 1;
    private static final int PID = 77;
    private static final CpgMessages.Member OWN = new CpgMessages.Member(NODE, PID, 1);
    private static final ConnectOptions OPTIONS = ConnectOptions.DEFAULT
            .withPid(PID)
            .withReconnect(new ReconnectPolicy(Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofDays(1)));

    private final FakeConnection connection = new FakeConnection();
    private final BlockingQueue<ClusterException> lost = new ArrayBlockingQueue<>(10);
    private Consumer<GroupChange> onChange = change -> {};
    private Consumer<ClusterException> onLost = cause -> {};

    private Group join() {
        connection.answer(new HeaderOnlyResponse(1, StatusCode.OK.number()));
        change(List.of(OWN));
        return new GroupSession(service -> connection, OPTIONS, NODE, "group", new Listener()).open();
    }

    private void change(List<CpgMessages.Member> joined) {
        connection.event(new CpgMessages.ConfigurationChange(
                "group".getBytes(StandardCharsets.UTF_8), List.of(OWN), List.of(), joined));
    }

    private final class Listener implements GroupListener {
        @Override
        public void onMessage(GroupMessage message) {}

        @Override
        public void onChange(GroupChange change) {
            onChange.accept(change);
        }

        @Override
        public void onLost(ClusterException cause) {
            lost.add(cause);
            onLost.accept(cause);
        }
    }

    private ClusterException awaitLoss() throws InterruptedException {
        ClusterException cause = lost.poll(30, TimeUnit.SECONDS);
        assertThat(cause).isNotNull();
        return cause;
    }

    private void outFor(Throwable thrown) throws InterruptedException {
        onChange = change -> {
            if (change.joined().isEmpty()) {
                sneak(thrown);
            }
        };
        try (Group group = join()) {
            change(List.of());
            assertThat(awaitLoss())
                    .isInstanceOf(ListenerFailedException.class)
                    .hasMessage("the listener of group 'group' failed: " + thrown)
                    .hasCause(thrown);
            assertThat(group.members()).isEmpty();
            assertThat(connection.closed).isTrue();
            assertThatThrownBy(() -> group.send(new byte[1]))
                    .hasMessageContaining("closed, because the listener of group 'group' failed: " + thrown)
                    .hasRootCause(thrown);
        }
        assertThat(lost).isEmpty();
    }

    private static void sneak(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) thrown;
    }

    @Test
    void anExceptionIsToldAndNamedByLaterCalls() throws InterruptedException {
        outFor(new IllegalStateException("a mistake"));
    }

    @Test
    void anErrorIsToldAsWell() throws InterruptedException {
        outFor(new StackOverflowError());
    }

    @Test
    void joiningFailsAtOnceIfTheFirstChangeIsTooMuch() {
        onChange = change -> {
            throw new IllegalStateException("a mistake");
        };
        assertThatThrownBy(this::join)
                .hasMessageContaining("failed: java.lang.IllegalStateException: a mistake")
                .hasRootCauseMessage("a mistake");
    }

    @Test
    void whoFailsWhenToldOfALossStaysOutAndCallsSayWhy() throws InterruptedException {
        onLost = cause -> {
            throw new IllegalStateException("a mistake");
        };
        Group group = join();
        connection.abandon();
        assertThat(awaitLoss()).isInstanceOf(ClusterUnavailableException.class);
        group.close();
        assertThat(lost).isEmpty();
    }

    @Test
    void anEventThatMakesNoSenseIsTheReasonItself() throws InterruptedException {
        try (Group _ = join()) {
            connection.event(new HeaderOnlyResponse(CpgMessages.CONFIGURATION_CHANGE, 1));
            assertThat(awaitLoss())
                    .hasMessageContaining("malformed group event")
                    .hasNoCause();
        }
    }
}
