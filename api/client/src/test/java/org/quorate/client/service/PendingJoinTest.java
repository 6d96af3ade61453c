package org.quorate.client.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.base.StatusCode;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.client.ReconnectPolicy;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.HeaderOnlyResponse;

/** Tests a join that the node has accepted, but that a stalled ring does not deliver within the call timeout. */
@Timeout(60)
class PendingJoinTest {
    private static final ConnectOptions OPTIONS =
            ConnectOptions.DEFAULT.withCallTimeout(Duration.ZERO).withReconnect(ReconnectPolicy.NEVER);

    private final FakeConnection connection = new FakeConnection();
    private final BlockingQueue<GroupChange> changes = new LinkedBlockingQueue<>();

    private void answer(StatusCode status) {
        connection.answer(new HeaderOnlyResponse(1, status.number()));
    }

    private Group join(GroupListener listener) {
        answer(StatusCode.OK);
        return new GroupSession(service -> connection, OPTIONS, 1, "group", listener).open();
    }

    @Test
    void pmxcfsBecomesAMemberWhenTheRingResumes() throws InterruptedException {
        try (Group group = join(new PmxcfsListener())) {
            assertThat(group.members()).isEmpty();

            List<CpgMessages.Member> own = List.of(new CpgMessages.Member(1, OPTIONS.pid(), 1));
            connection.event(
                    new CpgMessages.ConfigurationChange("group".getBytes(StandardCharsets.UTF_8), own, List.of(), own));

            assertThat(changes.take().members()).containsExactly(group.self());
            answer(StatusCode.NOT_EXIST);
        }
    }

    @Test
    void pmxcfsCanStopMeanwhile() {
        Group group = join(new PmxcfsListener());
        answer(StatusCode.BUSY);
        group.close();
        assertThat(connection.closed).isTrue();
    }

    @Test
    void anApplicationGetsTheTimeoutThatItHasSet() {
        assertThatThrownBy(() -> join(new ApplicationListener())).isInstanceOf(ClusterTimeoutException.class);
        assertThat(connection.closed).isTrue();
    }

    private class ApplicationListener implements GroupListener {
        @Override
        public void onMessage(GroupMessage message) {}

        @Override
        public void onChange(GroupChange change) {
            changes.add(change);
        }
    }

    private final class PmxcfsListener extends ApplicationListener implements EvictableGroupListener {
        @Override
        public void onJoining(Runnable leave) {}

        @Override
        public void onEvictionEnabled() {}
    }
}
