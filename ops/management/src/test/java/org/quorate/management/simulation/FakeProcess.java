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
import org.quorate.management.OperationException;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.ClusterLogWriter;
import org.quorate.management.spi.CorosyncConfReader;
import org.quorate.management.spi.CorosyncControl;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.HostClock;
import org.quorate.management.spi.HttpsConnector;
import org.quorate.management.spi.NetworkAccess;
import org.quorate.management.spi.PeerApi;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.management.spi.ProgramRunner;
import org.quorate.management.spi.QdeviceCertificates;
import org.quorate.management.spi.ThreadRunner;

/**
 * A process on a simulated machine. Each call on its {@link ManagedHost} passes through here, where a fault can strike. Once the process is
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
            "pause",
            "run",
            "runAtTerminal",
            "runIntoGzip",
            "replace",
            "sync",
            "syncWhileResponsive",
            "redeem",
            "install",
            "distribute");

    final ManagedHost managedHost;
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
        managedHost = new ManagedHost(
                intercept(FileAccess.class, new FakeFiles(node, this)),
                intercept(ProgramRunner.class, new FakeProgramRunner(node)),
                intercept(CorosyncControl.class, new FakeCorosyncControl(node)),
                intercept(NetworkAccess.class, new FakeNetwork(node, this)),
                intercept(HttpsConnector.class, new FakeHttps(cluster)),
                intercept(HostClock.class, new VirtualTime()),
                new InlineThreads(),
                cluster.random,
                cluster.keys,
                intercept(CorosyncConfReader.class, node.environment),
                intercept(ClusterLogWriter.class, node.console(false)::print),
                intercept(PmxcfsControl.class, node.pmxcfs),
                intercept(QdeviceCertificates.class, new FakeQdeviceCertificates(node)));
        node.processes.add(this);
    }

    ClusterApi api() {
        if (api == null) {
            api = new ClusterApi(managedHost, node.console(false));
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
        InjectedFault fault = isDead ? null : nextFault(method, arguments);
        if (fault == InjectedFault.KILL || fault == InjectedFault.KILL_AND_RETRY) {
            die();
        } else if (fault == InjectedFault.POWER_CUT || fault == InjectedFault.RESET) {
            node.cutPower(fault == InjectedFault.RESET ? FakeNode.RESET_TIME : FakeNode.BOOT_TIME);
        } else if (fault == InjectedFault.POWER_CUT_OF_PEER) {
            node.cluster.node(Objects.requireNonNull(node.cluster.plan).peer).cutPower(FakeNode.BOOT_TIME);
        }
        requireAlive();
        isInterrupted |= fault == InjectedFault.INTERRUPT;
        if (isInterrupted && INTERRUPTIBLE.contains(method.getName())) {
            throw new InterruptedIOException("interrupted");
        }
        if (fault == InjectedFault.ERROR) {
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
        if (role != Role.UNIT && changes != node.cluster.changes) {
            node.cluster.nodes.forEach(each -> each.ha.report());
            node.cluster.nodes.forEach(HaChecker::check);
        }
        if (fault == InjectedFault.ERROR_AFTER_EFFECT) {
            return fail(method, arguments);
        }
        return switch (result) {
            case PeerApi peer -> intercept(PeerApi.class, peer);
            case HttpsConnector.Connection connection -> intercept(HttpsConnector.Connection.class, connection);
            case NetworkAccess.UdpSocket socket -> intercept(NetworkAccess.UdpSocket.class, socket);
            case null, default -> result;
        };
    }

    private void requireAlive() {
        if (isDead) {
            throw new Killed();
        }
    }

    private @Nullable InjectedFault nextFault(Method method, Object[] arguments) {
        FaultPlan plan = node.cluster.plan;
        boolean takesPart = role == Role.SERVICE ? requests > 0 || node.locks.containsValue(this) : role != Role.UNIT;
        if (plan == null || !takesPart || method.getExceptionTypes().length == 0) {
            return null;
        }
        return plan.next(() -> describe(method, arguments));
    }

    private FaultPlan.Step describe(Method method, Object[] arguments) {
        Set<InjectedFault> faults = EnumSet.noneOf(InjectedFault.class);
        if (!method.getName().equals("pause")) {
            faults.add(InjectedFault.ERROR);
            if (EFFECTS.contains(method.getName())) {
                faults.add(InjectedFault.ERROR_AFTER_EFFECT);
            }
        }
        if (hasHadEffect) {
            hasHadEffect = false;
            faults.addAll(List.of(InjectedFault.KILL, InjectedFault.POWER_CUT, InjectedFault.RESET));
            if (role == Role.COMMAND) {
                faults.addAll(List.of(
                        InjectedFault.KILL_AND_RETRY, InjectedFault.INTERRUPT, InjectedFault.POWER_CUT_OF_PEER));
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
        node.console(false).print("[the call " + method.getName() + " fails]");
        Class<?> type = method.getDeclaringClass();
        if (type == ProgramRunner.class) {
            return method.getReturnType() == int.class ? 1 : FakeProgramRunner.exit(1, "");
        }
        if (type == FileAccess.class) {
            throw new FileSystemException(arguments[0].toString(), null, "Input/output error");
        }
        throw type == CorosyncControl.class
                ? new OperationException("corosync: timeout")
                : new IOException("injected failure");
    }

    private final class VirtualTime implements HostClock {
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

    private final class InlineThreads implements ThreadRunner {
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
                    node.console(false).print(OperationException.of(e).text());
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
