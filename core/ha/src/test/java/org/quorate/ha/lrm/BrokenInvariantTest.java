package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeGuards;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.ha.replay.InlineWorkers;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaStore;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.Watchdog;

/** A broken invariant must end the round at once, and leave the watchdog or the lease as it is. */
final class BrokenInvariantTest {
    private static final String UNIT = "systemd:web.service";

    /** An LRM on n3, which protects a running unit. The test calls its rounds. */
    private static final class Subject {
        final FakeCluster cluster = FakeCluster.safe(3);
        final FakeNode node = cluster.node("n3");
        final List<String> calls = new ArrayList<>();
        final Lrm lrm;
        int failingCall;

        Subject(boolean hasLease) {
            if (hasLease) {
                FakeGuards _ = new FakeGuards(cluster);
            }
            node.running.add(UNIT);
            cluster.add(UNIT, "n3");
            node.isLrmStalled = true;
            node.dropCrm();
            cluster.node("n2").dropCrm();
            HaEnvironment env = node.environment(node.guardLink);
            lrm = new Lrm(
                    new HaEnvironment(
                            env.policy(),
                            env.view(),
                            watch(HaStore.class, env.store()),
                            watch(Locks.class, env.locks()),
                            watch(Watchdog.class, env.watchdog()),
                            env.clock(),
                            env.log(),
                            env.random(),
                            watch(GuardLink.class, env.guard()),
                            env.machine()),
                    node,
                    new InlineWorkers());
            for (int round = 0; round < 10; round++) {
                lrm.round();
                cluster.run(5);
            }
            calls.clear();
        }

        private <T> T watch(Class<T> type, T target) {
            InvocationHandler handler = (_, method, arguments) -> {
                calls.add(method.getName());
                BrokenInvariantException.require(calls.size() != failingCall, "the test's rule", method);
                try {
                    return method.invoke(target, arguments);
                } catch (InvocationTargetException thrown) {
                    throw thrown.getCause();
                }
            };
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        }

        void shutDown() {
            lrm.requestExit(ExitReason.SHUTDOWN);
            lrm.round();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingCatchesItOrActsAfterItAnywhereInAShutdown(boolean hasLease) {
        Subject whole = new Subject(hasLease);
        whole.shutDown();
        assertThat(whole.lrm.hasEnded()).as("%s", whole.cluster.log).isTrue();
        assertThat(whole.cluster.log)
                .anyMatch(line -> line.endsWith(hasLease ? "ended its lease." : "closed its watchdog."));
        assertThat(whole.calls.contains("close")).isEqualTo(!hasLease);

        for (int call = 1; call <= whole.calls.size(); call++) {
            Subject broken = new Subject(hasLease);
            broken.failingCall = call;

            assertThat(catchThrowable(broken::shutDown)).isInstanceOf(BrokenInvariantException.class);
            assertThat(broken.calls).isEqualTo(whole.calls.subList(0, call));
        }
    }

    @Test
    void anLrmThatHasForgottenItsPromiseStopsAndItsNodeIsReset() throws ReflectiveOperationException {
        Subject subject = new Subject(false);
        Object publisher = field(Lrm.class, "publisher").get(subject.lrm);
        field(StatusPublisher.class, "promisedReset").set(publisher, false);
        // No write may make the LRM remember.
        subject.node.connected = false;

        assertThatThrownBy(subject.lrm::round).hasMessageContaining("remembers each reset that it has promised");
        subject.cluster.run(200);

        assertThat(subject.node.resets).isOne();
        assertThat(subject.cluster.runningOn(UNIT)).hasSize(1).doesNotContain("n3");
        assertThat(subject.cluster.doubleRuns).isEmpty();
    }

    @Test
    void aGuardAcceptsNoVerificationThatItHasNotOrdered() {
        Guard guard = new Guard(new FakeGuards(FakeCluster.safe(1)), WatchdogTimeouts.NONE, 1, 0);

        assertThatThrownBy(() -> guard.workDone(Set.of())).isInstanceOf(BrokenInvariantException.class);
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
