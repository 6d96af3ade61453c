package org.quorate.pmxcfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.client.Cluster;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupMessage;
import org.quorate.client.Member;
import org.quorate.client.RequestRefusedException;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.pmxcfs.cluster.OwnerStallDetector.State;
import org.quorate.pmxcfs.owner.OwnerActivity;

/** Tests how a membership ends, and what the watchdog does with it. */
class CpgGroupSessionTest {
    private static final Member PEER = new Member(2, 1);

    /** The names of the calls that reach corosync or the state machine. */
    private final List<String> calls = new CopyOnWriteArrayList<>();

    private final Queue<StatusCode> refusals = new ConcurrentLinkedQueue<>();
    private final CpgGroupSession session = new CpgGroupSession(
            PmxcfsGroup.DCDB, fake(CpgGroupSession.Events.class, (_, method, _) -> calls.add(method.getName())));
    private final OwnerWatchdog watchdog =
            new OwnerWatchdog(new OwnerActivity(), Map.of(PmxcfsGroup.DCDB, session), LogSink.NONE);

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @BeforeEach
    void join() {
        Group group = fake(Group.class, (_, method, _) -> {
            if (!refusals.isEmpty()) {
                throw new RequestRefusedException("refused", refusals.remove());
            }
            return calls.add(method.getName());
        });
        session.onJoining(() -> calls.add("leave"));
        session.join(fake(Cluster.class, (_, method, _) -> method.getName().equals("join") ? group : 1), 1);
        changeMembers(new Member(1, 1), PEER);
        calls.clear();
    }

    @AfterEach
    void flush() throws InterruptedException {
        session.flush(Duration.ofSeconds(60));
    }

    private void changeMembers(Member... members) {
        session.onChange(new GroupChange(List.of(members), List.of(), List.of()));
    }

    @Test
    void aBusyOwnerGetsSignsOfLifeAndABlockedOneIsLeftToTheDaemon() {
        session.onEvictionEnabled();
        List.of(State.IDLE, State.BLOCKED, State.STALLED).forEach(watchdog::act);
        assertThat(calls).isEmpty();

        watchdog.act(State.BUSY);
        session.onMessage(new GroupMessage(PEER, new byte[1 << 20]));
        List.of(State.IDLE, State.IDLE).forEach(watchdog::act);
        assertThat(calls).containsExactly("trySend", "delivered", "trySend");
    }

    @Test
    void onCorosyncAStalledOwnerLeavesAndThenGetsTheEventsUpToItsLeave() {
        List.of(State.BUSY, State.BLOCKED).forEach(watchdog::act);
        assertThat(calls).isEmpty();

        List.of(State.STALLED, State.STALLED).forEach(watchdog::act);
        for (int i = 0; i < 2; i++) {
            session.enqueue(new byte[1]);
            session.onMessage(new GroupMessage(PEER, new byte[1]));
            changeMembers(PEER);
            session.onCaughtUp();
        }
        assertThat(calls).containsExactly("leave", "delivered", "membersChanged");
    }

    @Test
    void aFragmentThatFollowsTheLeaveDoesNotEndTheConnection() throws InterruptedException {
        refusals.add(StatusCode.NOT_EXIST);
        session.enqueueLazily(() -> new byte[1]);
        flush();

        assertThat(refusals).isEmpty();
        assertThat(calls).isEmpty();
    }

    @Test
    void anInterruptedMessageIsRepeatedAfterAPause() throws InterruptedException {
        refusals.addAll(List.of(StatusCode.INTERRUPT, StatusCode.INTERRUPT, StatusCode.INTERRUPT));
        long start = System.nanoTime();
        session.enqueueLazily(() -> new byte[1]);
        flush();

        assertThat(calls).containsExactly("send");
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(30_000_000L);
    }
}
