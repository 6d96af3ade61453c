package org.quorate.management.simulation;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.management.Refusal;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.host.Machine;
import org.quorate.management.spi.ClusterLog;
import org.quorate.management.spi.CorosyncConfReader;
import org.quorate.management.spi.DeviceCertificates;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.Https;
import org.quorate.management.spi.Network;
import org.quorate.management.spi.Peer;
import org.quorate.management.spi.Programs;
import org.quorate.management.spi.Ring;
import org.quorate.management.spi.Threads;
import org.quorate.management.spi.Time;

/**
 * A process on a simulated machine. Each call on its {@link Machine} passes through here, where a fault can strike. Once the process is
 * dead every call throws {@link Killed}, so its catch and finally blocks run but cannot touch the machine.
 */
final class FakeProcess {
    /** Faults strike commands, and the service while it answers a request or holds the machine's lock. */
    enum Role {
        COMMAND,
        REMOTE_COMMAND,
        SERVICE,
        /** A helper of a unit, or the test itself. */
        UNIT
    }

    /** Unwinds the stack of a dead process. It is an error, so that the operations do not catch it. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("killed", null, false, false);
        }
    }

    /** The calls that can change a machine. Between two of them a kill has the same result wherever it strikes. */
    private static final Set<String> EFFECTS = Set.of(
            "write",
            "replace",
            "createFile",
            "createDirectory",
            "createDirectories",
            "createPrivateDirectories",
            "createLink",
            "rename",
            "move",
            "setMtime",
            "delete",
            "run",
            "runAtTerminal",
            "runIntoGzip",
            "setVotes",
            "setExpectedVotes",
            "kill",
            "call",
            "redeem",
            "install",
            "distribute");

    /** The calls that an interrupt aborts on Linux. */
    private static final Set<String> INTERRUPTIBLE = Set.of(
            "pause", "run", "runAtTerminal", "runIntoGzip", "replace", "sync", "redeem", "install", "distribute");

    final Machine machine;
    /** The number of requests that the service is answering. */
    int requests;

    private final FakeNode node;
    private final Role role;
    private @Nullable ClusterApi api;
    private boolean isDead;
    private boolean isInterrupted;
    private boolean hasHadEffect;

    FakeProcess(FakeNode node, Role role) {
        this.node = node;
        this.role = role;
        FakeCluster cluster = node.cluster;
        machine = new Machine(
                intercept(FileAccess.class, new FakeFiles(node, this)),
                intercept(Programs.class, new FakePrograms(node)),
                intercept(Ring.class, new FakeRing(node)),
                intercept(Network.class, new FakeNetwork(node, this)),
                intercept(Https.class, new FakeHttps(cluster)),
                intercept(Time.class, new VirtualTime()),
                new InlineThreads(),
                cluster.random,
                cluster.keys,
                intercept(CorosyncConfReader.class, node.environment),
                intercept(ClusterLog.class, node.console(false)::tell),
                intercept(DeviceCertificates.class, new FakeDeviceCertificates(node)));
        node.processes.add(this);
    }

    ClusterApi api() {
        if (api == null) {
            api = new ClusterApi(machine, node.console(false));
        }
        return api;
    }

    boolean isDead() {
        return isDead;
    }

    /** The kernel releases the locks and sockets of a process that exits. */
    void die() {
        isDead = true;
        node.locks.values().removeIf(owner -> owner == this);
        node.sockets.removeIf(socket -> socket.process() == this);
    }

    private <T> T intercept(Class<T> type, T target) {
        InvocationHandler handler = (proxy, method, arguments) -> method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : call(target, method, arguments);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private @Nullable Object call(Object target, Method method, Object[] arguments) throws Throwable {
        Fault fault = isDead ? null : nextFault(method, arguments);
        if (fault == Fault.KILL || fault == Fault.KILL_AND_RETRY) {
            die();
        } else if (fault == Fault.POWER_CUT) {
            node.cutPower();
        } else if (fault == Fault.POWER_CUT_OF_PEER) {
            node.cluster.node(Objects.requireNonNull(node.cluster.plan).peer).cutPower();
        }
        requireAlive();
        isInterrupted |= fault == Fault.INTERRUPT;
        if (isInterrupted && INTERRUPTIBLE.contains(method.getName())) {
            throw new InterruptedIOException("interrupted");
        }
        if (fault == Fault.ERROR) {
            return fail(method, arguments);
        }
        long changes = node.cluster.changes;
        Object result;
        try {
            result = method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            requireAlive();
            throw Objects.requireNonNull(e.getCause());
        } finally {
            hasHadEffect |= changes != node.cluster.changes;
        }
        requireAlive();
        if (fault == Fault.ERROR_AFTER_EFFECT) {
            return fail(method, arguments);
        }
        return switch (result) {
            case Peer peer -> intercept(Peer.class, peer);
            case Network.UdpSocket socket -> intercept(Network.UdpSocket.class, socket);
            case null, default -> result;
        };
    }

    private void requireAlive() {
        if (isDead) {
            throw new Killed();
        }
    }

    private @Nullable Fault nextFault(Method method, Object[] arguments) {
        FaultPlan plan = node.cluster.plan;
        boolean takesPart = role == Role.SERVICE ? requests > 0 || node.locks.containsValue(this) : role != Role.UNIT;
        if (plan == null || !takesPart || method.getExceptionTypes().length == 0) {
            return null;
        }
        return plan.next(() -> describe(method, arguments));
    }

    private FaultPlan.Step describe(Method method, Object[] arguments) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        if (!method.getName().equals("pause")) {
            faults.add(Fault.ERROR);
            if (EFFECTS.contains(method.getName())) {
                faults.add(Fault.ERROR_AFTER_EFFECT);
            }
        }
        if (hasHadEffect) {
            hasHadEffect = false;
            faults.addAll(List.of(Fault.KILL, Fault.POWER_CUT));
            if (role == Role.COMMAND) {
                faults.addAll(List.of(Fault.KILL_AND_RETRY, Fault.INTERRUPT, Fault.POWER_CUT_OF_PEER));
            }
        }
        String shown = arguments == null
                ? ""
                : Stream.of(arguments)
                        .filter(argument -> !(argument instanceof byte[]))
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "));
        return new FaultPlan.Step(node.label + ' ' + role + ' ' + method.getName() + '(' + shown + ')', faults);
    }

    private Object fail(Method method, Object[] arguments) throws IOException {
        node.console(false).tell("[the call " + method.getName() + " fails]");
        Class<?> type = method.getDeclaringClass();
        if (type == Programs.class) {
            return method.getReturnType() == int.class ? 1 : FakePrograms.exit(1, "");
        }
        if (type == FileAccess.class) {
            throw new FileSystemException(arguments[0].toString(), null, "Input/output error");
        }
        throw type == Ring.class ? new Refusal("corosync: timeout") : new IOException("injected failure");
    }

    private final class VirtualTime implements Time {
        @Override
        public Instant instant() {
            return node.cluster.now();
        }

        @Override
        public long nanoTime() {
            return TimeUnit.SECONDS.toNanos(instant().getEpochSecond());
        }

        /** Sleeps for at least a second, which keeps polling loops short. */
        @Override
        public void pause(Duration time) {
            node.cluster.advance(Duration.ofSeconds(Math.max(1, time.toSeconds())));
        }
    }

    private final class InlineThreads implements Threads {
        @Override
        public long processId() {
            return 1;
        }

        @Override
        public void start(String name, Runnable work) {
            work.run();
        }

        @Override
        public <T> Optional<T> firstResult(List<Callable<T>> tasks, int seconds) {
            for (Callable<T> task : tasks) {
                try {
                    return Optional.of(task.call());
                } catch (IOException e) {
                    node.console(false).tell(Refusal.of(e).text());
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            }
            return Optional.empty();
        }

        @Override
        public void clearInterrupt() {
            isInterrupted = false;
        }
    }
}
