package org.quorate.embedded;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.ipc.libqb.ClientLagObserver;
import org.quorate.posix.Errno;
import org.quorate.runtime.EventLoopHook;
import org.quorate.runtime.EventLoopTaskQueue;
import org.quorate.runtime.ServiceLifecycleListener;
import org.quorate.runtime.SlowClientBackpressure;
import org.quorate.runtime.ipc.InProcessSessions;
import org.quorate.services.framework.ServiceId;

/** Serves the clients of an embedded node, which all belong to the embedding application. */
final class EmbeddedClientRegistry
        implements ServiceLifecycleListener, EventLoopHook, SlowClientBackpressure.BacklogSource {
    /**
     * The maximum number of requests served per client and loop iteration, after which the token has priority again.
     */
    private static final int REQUESTS_PER_TURN = 256;

    private static final long FULL_PAUSE_NANOS = 50_000;

    private final EventLoopTaskQueue queue;
    private final InProcessSessions sessions;
    private final EventBacklogLimits limits;
    private final Log log;

    /** The size of the unread events of all clients, in bytes. */
    private final AtomicLong unreadBytes = new AtomicLong();

    // ---- State that is confined to the node's thread
    private final Set<EmbeddedConnection> open = new LinkedHashSet<>();
    private final Set<EmbeddedConnection> unserved = new LinkedHashSet<>();
    private final List<EmbeddedConnection> told = new ArrayList<>();
    private long connected;
    private long ended;
    private boolean isReady;
    private boolean isLeaving;
    private @Nullable EmbeddedConnection doomed;

    EmbeddedClientRegistry(EventLoopTaskQueue queue, InProcessSessions sessions, EventBacklogLimits limits, Log log) {
        this.queue = queue;
        this.sessions = sessions;
        this.limits = limits;
        this.log = log;
    }

    EventBacklogLimits limits() {
        return limits;
    }

    // ---- Called from any thread

    /** Submits a task to the node's thread. Returns {@code false} if that thread no longer runs tasks. */
    boolean submit(Runnable task) {
        while (!queue.submit(task)) {
            if (queue.isClosed()) {
                return false;
            }
            ClientScheduler.MACHINE.pause(FULL_PAUSE_NANOS);
        }
        return true;
    }

    /** A connection request and its result. */
    private static final class ConnectRequest {
        final CountDownLatch done = new CountDownLatch(1);
        volatile int error = -Errno.ENOTCONN;
        volatile @Nullable EmbeddedConnection connection;
        /** Whether the caller has stopped waiting. */
        volatile boolean isCancelled;
    }

    /** The result of connecting: a connection or an errno. */
    sealed interface ConnectResult {
        record Connected(EmbeddedConnection connection) implements ConnectResult {}

        /**
         * A refusal. {@code EAGAIN} means that the node is not ready yet, {@code ENOSYS} that it has no such service,
         * and {@code ENOTCONN} that it has stopped.
         */
        record Refused(int errno) implements ConnectResult {}
    }

    /** Connects to a service. */
    ConnectResult connect(ServiceId service) throws InterruptedException {
        ConnectRequest connectRequest = new ConnectRequest();
        if (submit(() -> open(service, connectRequest))) {
            awaitDone(connectRequest);
        }
        EmbeddedConnection connection = connectRequest.connection;
        return connection != null
                ? new ConnectResult.Connected(connection)
                : new ConnectResult.Refused(-connectRequest.error);
    }

    private void awaitDone(ConnectRequest connectRequest) throws InterruptedException {
        try {
            connectRequest.done.await();
        } catch (InterruptedException e) {
            connectRequest.isCancelled = true;
            EmbeddedConnection made = connectRequest.connection;
            if (made != null) {
                disconnect(made);
            }
            throw e;
        }
    }

    /** Adjusts the count of unread bytes. The argument is negative when events have been read. */
    void addUnread(long bytes) {
        unreadBytes.addAndGet(bytes);
    }

    void disconnect(EmbeddedConnection connection) {
        boolean _ = submit(() -> end(connection));
    }

    // ---- Called on the node's thread

    private void open(ServiceId service, ConnectRequest connectRequest) {
        try {
            if (isLeaving || connectRequest.isCancelled) {
                connectRequest.error = -Errno.ENOTCONN;
            } else if (!isReady) {
                connectRequest.error = -Errno.EAGAIN;
            } else if (!sessions.isLoaded(service)) {
                connectRequest.error = -Errno.ENOSYS;
            } else {
                EmbeddedConnection connection = new EmbeddedConnection(this, service, ++connected);
                open.add(connection);
                connection.start(sessions.open(service, connection));
                connectRequest.connection = connection;
                if (connectRequest.isCancelled) {
                    end(connection);
                }
            }
        } finally {
            connectRequest.done.countDown();
        }
    }

    boolean isStopped(ServiceId service) {
        return sessions.rate(service).isStopped();
    }

    void serve(EmbeddedConnection connection) {
        if (connection.serve(REQUESTS_PER_TURN)) {
            unserved.add(connection);
        }
    }

    /** Schedules a wakeup of the connection's reader for the end of this loop iteration. */
    void scheduleWakeup(EmbeddedConnection connection) {
        told.add(connection);
    }

    void tooLong(EmbeddedConnection connection, int bytes) {
        log.log(
                LogSubsystem.QB,
                Level.ERROR,
                "Dropping a %s event for an in-process client: %d bytes exceed the client's buffer",
                connection.service().shortName(),
                bytes);
    }

    /**
     * Checks the memory limit after an event was added. If it is exceeded, the client with the largest backlog is
     * disconnected at the end of this loop iteration.
     */
    void checkMemory() {
        if (doomed != null || unreadBytes.get() <= limits.totalBytes()) {
            return;
        }
        for (EmbeddedConnection connection : open) {
            if (doomed == null || connection.isFurtherBehindThan(doomed)) {
                doomed = connection;
            }
        }
        if (doomed != null) {
            doomed.dropEvents();
        }
    }

    private void end(EmbeddedConnection connection) {
        if (open.remove(connection)) {
            ended++;
            unserved.remove(connection);
            connection.end();
        }
    }

    @Override
    public void onServiceLoaded(ServiceId service) {
        // Clients look the service up when they connect.
    }

    @Override
    public void onServiceUnloading(ServiceId service) {
        isLeaving = true; // A node unloads services only when it is leaving.
        sessions.insideInput(() -> List.copyOf(open).stream()
                .filter(connection -> connection.service() == service)
                .forEach(this::end));
    }

    @Override
    public void onReady() {
        isReady = true;
    }

    @Override
    public void afterInputs(long nowNanos) {
        if (!unserved.isEmpty()) {
            unserved.removeIf(connection -> !connection.serve(REQUESTS_PER_TURN));
        }
        sessions.notifyStatisticsTrackers(nowNanos, () -> connected + ended);
        endSilent(nowNanos);
        for (int i = 0; i < told.size(); i++) {
            told.get(i).wake();
        }
        told.clear();
    }

    @Override
    public void reportLag(long nowNanos, ClientLagObserver observer) {
        for (EmbeddedConnection connection : open) {
            if (connection.service() == ServiceId.CPG && connection.unreadBytes() > 0) {
                observer.onLag(connection.unreadBytes(), connection.silentNanos(nowNanos));
            }
        }
    }

    private void endSilent(long nowNanos) {
        EmbeddedConnection silent = null;
        for (EmbeddedConnection connection : open) {
            long _ = connection.silentNanos(nowNanos);
            if (connection.isLost()) {
                silent = connection; // Any others are disconnected in later iterations.
            }
        }
        if (silent != null) {
            end(silent, "it has read none of its events for " + limits.events().patienceNanos() / 1_000_000 + " ms");
        }
        if (doomed != null) {
            end(doomed, "unread events use too much memory, and this client has the largest backlog");
            doomed = null;
        }
    }

    private void end(EmbeddedConnection connection, String reason) {
        log.log(
                LogSubsystem.QB,
                Level.ERROR,
                "Disconnecting client of %s in this process: %s (%s bytes unread)",
                connection.service().shortName(),
                reason,
                Long.toString(connection.unreadBytes()));
        end(connection);
    }

    @Override
    public long nextDeadlineNanos() {
        for (EmbeddedConnection connection : unserved) {
            if (!isStopped(connection.service())) {
                return 0;
            }
        }
        return sessions.nextStatisticsNanos();
    }

    /** Disconnects all clients after the node has stopped. */
    void close() {
        isLeaving = true;
        List.copyOf(open).forEach(this::end);
    }
}
