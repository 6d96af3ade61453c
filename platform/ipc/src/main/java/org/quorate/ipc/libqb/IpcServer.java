package org.quorate.ipc.libqb;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.file.FileSyscalls;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixListener;
import org.quorate.posix.local.UnixSocket;

/**
 * Listens for the clients of one service and manages their connections (spec 40 §2, §6). It has no thread: the event
 * loop calls it when a descriptor is ready, and calls {@link #flush} at the end of each iteration.
 */
public final class IpcServer implements AutoCloseable {
    /**
     * The maximum time for which a refusable request is held. It is below the one second after which users assume that
     * a tool hangs.
     */
    static final long PATIENCE_NANOS = 700_000_000;

    /** The delay before accepting again when no descriptor is free. */
    private static final long ACCEPT_PAUSE_NANOS = 100_000_000;

    private static final int BACKLOG = 128;
    private static final int ACCEPTS_PER_TURN = 16;
    /**
     * The maximum number of clients that have connected but not sent a setup request. Beyond it, the oldest is dropped.
     */
    private static final int MAX_UNFINISHED = 256;

    private static final int SOCKET_FILE_MODE = 0777;
    private static final int DIRECTORY_MODE = 0770;
    private static final long NEVER = Long.MAX_VALUE;

    private final IpcSettings settings;
    private final IpcService service;
    private final DescriptorPoller descriptorPoller;
    private final EventMemoryBudget eventMemory;
    private final Log log;
    private final UnixListener listener;
    private final @Nullable String socketPath;
    private final Set<PendingIpcHandshake> unfinished = new LinkedHashSet<>();
    private final Set<IpcConnection> connections = new LinkedHashSet<>();
    // The loop checks these collections for each token. C1 inlines that only if their classes are declared.
    private ArrayList<IpcConnection> dirty = new ArrayList<>();
    private ArrayList<IpcConnection> flushing = new ArrayList<>();
    private ArrayList<IpcConnection> doomed = new ArrayList<>();
    /** The shared request buffer, which is as large as the largest buffer granted to any client so far. */
    private byte[] requestBuffer = {};

    private RequestRate rate = RequestRate.FAST;
    private long accepted;
    private long closed;
    private boolean acceptPaused;
    private long acceptAgainNanos = NEVER;
    private long retryNanos = NEVER;
    /** The connections whose next request waits for the rate to change. */
    private final LinkedHashSet<IpcConnection> held = new LinkedHashSet<>();

    private long patienceEndNanos = NEVER;
    private boolean over;

    private IpcServer(
            IpcSettings settings,
            IpcService service,
            DescriptorPoller descriptorPoller,
            EventMemoryBudget eventMemory,
            Log log,
            UnixListener listener,
            @Nullable String socketPath) {
        this.settings = settings;
        this.service = service;
        this.descriptorPoller = descriptorPoller;
        this.eventMemory = eventMemory;
        this.log = log;
        this.listener = listener;
        this.socketPath = socketPath;
    }

    /**
     * Starts listening.
     *
     * @param eventMemory the budget that is shared with the other servers of this process
     */
    public static IpcServer listen(
            IpcSettings settings,
            IpcService service,
            DescriptorPoller descriptorPoller,
            EventMemoryBudget eventMemory,
            Log log)
            throws PosixException {
        String directory = settings.socketDirectory();
        String path = directory == null ? null : directory + '/' + settings.service();
        if (path != null) {
            FileSyscalls.unlink(path);
        }
        UnixAddress address =
                path == null ? UnixAddress.ofPaddedAbstract(settings.service()) : UnixAddress.ofPath(path);
        UnixListener listener = UnixListener.listen(address, BACKLOG, true);
        boolean done = false;
        try {
            if (path != null) {
                FileSyscalls.changeMode(path, SOCKET_FILE_MODE);
            }
            IpcServer server = new IpcServer(settings, service, descriptorPoller, eventMemory, log, listener, path);
            descriptorPoller.add(listener.fd(), Epoll.IN, conditions -> server.onConnect());
            done = true;
            return server;
        } finally {
            if (!done) {
                listener.close();
            }
        }
    }

    // ---- Connecting

    private void onConnect() {
        for (int i = 0; i < ACCEPTS_PER_TURN; i++) {
            UnixSocket socket;
            try {
                socket = listener.accept();
            } catch (PosixException e) {
                pauseAccepting(e);
                return;
            }
            if (socket == null) {
                return;
            }
            begin(socket);
        }
    }

    private void begin(UnixSocket socket) {
        if (unfinished.size() == MAX_UNFINISHED) {
            abandon(unfinished.iterator().next());
        }
        PendingIpcHandshake session = new PendingIpcHandshake(this, socket);
        try {
            socket.passCredentials(true);
            descriptorPoller.add(socket.fd(), Epoll.IN, session::onReady);
            unfinished.add(session);
        } catch (PosixException e) {
            socket.close();
            log(Level.ERROR, "Error in connection setup (%s): %s", settings.service(), e.errnoText());
        }
    }

    private void pauseAccepting(PosixException e) {
        log(Level.ERROR, "Could not accept a client of %s: %s", settings.service(), e.errnoText());
        acceptPaused = true;
        watchListener(0);
    }

    private void watchListener(int interest) {
        try {
            descriptorPoller.modify(listener.fd(), interest);
        } catch (PosixException e) {
            throw new IllegalStateException("cannot modify the epoll registration of the listening socket", e);
        }
    }

    /** Closes the connection without an answer. */
    void abandon(PendingIpcHandshake session) {
        forget(session);
        session.socket().close();
    }

    private void forget(PendingIpcHandshake session) {
        unfinished.remove(session);
        descriptorPoller.remove(session.socket().fd());
    }

    /**
     * Handles a complete setup request. It admits the client, creates the channels and answers, and only then notifies
     * the service (spec 40 §2.5).
     */
    void accept(PendingIpcHandshake session, IpcSetupRequest request, PeerCredentials client) {
        forget(session);
        UnixSocket socket = session.socket();
        String name = settings.sharedDirectory() + "/qb-"
                + ProcessHandle.current().pid() + '-' + client.pid() + '-' + socket.fd();
        int error = connections.size() >= settings.maxConnections() ? -Errno.EMFILE : service.admit(client);
        if (error != 0) {
            logRefusal(error, name + "/qb");
            refuse(socket, error);
            return;
        }
        try {
            connect(socket, name, request, client);
        } catch (PosixException e) {
            log(Level.ERROR, "Error in connection setup (%s): %s", name + "/qb", e.errnoText());
            refuse(socket, -e.errno());
        }
    }

    private void logRefusal(int error, String name) {
        if (error == -Errno.EACCES) {
            log(Level.ERROR, "Invalid IPC credentials (%s).", name);
        } else if (error == -Errno.EAGAIN) {
            log(Level.WARNING, "Denied connection, is not ready (%s)", name);
        } else {
            log(Level.ERROR, "Error in connection setup (%s): %s", name, Errno.text(-error));
        }
    }

    private static void refuse(UnixSocket socket, int error) {
        byte[] answer = IpcSetupResponse.refusal(error).encode();
        int _ = socket.write(answer, 0, answer.length);
        socket.close();
    }

    private void connect(UnixSocket socket, String name, IpcSetupRequest request, PeerCredentials client)
            throws PosixException {
        int bufferBytes = grantedBuffer(request.bufferBytes());
        String directory = FileSyscalls.makeTemporaryDirectory(name + "-XXXXXX");
        IpcServerTransport channel = null;
        IpcConnection connection = null;
        boolean done = false;
        try {
            channel = settings.transport() == IpcTransportKind.SHM
                    ? ShmServerTransport.create(socket, settings.service(), directory, bufferBytes, client)
                    : SocketServerTransport.create(settings.service(), directory, bufferBytes, client);
            // The client's user gets access only now, when the server creates nothing more in the directory.
            FileSyscalls.changeMode(directory, DIRECTORY_MODE);
            FileSyscalls.changeOwner(directory, client.uid(), client.gid());
            socket.passCredentials(false);
            // A socket would truncate a longer request, whereas a ring keeps it until the buffer has grown.
            boolean _ = growRequestBuffer(
                    settings.transport() == IpcTransportKind.SHM
                            ? Math.min(bufferBytes, IpcSettings.CONTROL_MESSAGE_BYTES)
                            : bufferBytes);
            byte[] answer = channel.describe(bufferBytes).encode();
            int written = socket.write(answer, 0, answer.length);
            if (written != answer.length) {
                throw new PosixException("send", written < 0 ? -written : Errno.EAGAIN);
            }
            connection = new IpcConnection(this, ++accepted, socket, channel, client, directory, bufferBytes);
            connections.add(connection);
            connection.start(service);
            done = true;
        } finally {
            if (!done) {
                if (connection != null) {
                    connections.remove(connection);
                }
                if (channel != null) {
                    channel.close();
                }
                removeDirectory(directory);
            }
        }
    }

    private int grantedBuffer(int wanted) {
        return Integer.compareUnsigned(wanted, settings.maxBufferBytes()) > 0 ? settings.maxBufferBytes() : wanted;
    }

    /**
     * Removes a connection's directory. If the client, which owns it, has put something into it, the directory stays.
     */
    static void removeDirectory(String directory) {
        FileSyscalls.removeDirectory(directory);
    }

    // ---- Request rate

    /**
     * Queries the service for its rate and publishes the flow-control word to the clients. Call this whenever the rate
     * may have changed.
     */
    public void updateRate() {
        RequestRate newRate = service.rate();
        if (rate == newRate) {
            return;
        }
        boolean sameFlowControl = rate.flowControl() == newRate.flowControl();
        rate = newRate;
        if (!sameFlowControl) {
            connections.forEach(IpcConnection::onRateChanged);
        }
    }

    public RequestRate rate() {
        return rate;
    }

    /** Returns whether the next request may be processed. */
    boolean takesRequests() {
        updateRate();
        return !isStopped();
    }

    /** Returns whether this request is processed even while others are held. */
    boolean takesAlways(int requestId) {
        return service.isAlwaysTaken(requestId);
    }

    /** Returns whether this request is processed once it has been held for the maximum time. */
    boolean takesInTheEnd(int requestId) {
        return service.isAlwaysTaken(requestId) || service.isRefusedInTheEnd(requestId);
    }

    /** Records that the connection's next request waits for the rate to change. */
    void onHeld(IpcConnection connection) {
        held.add(connection);
    }

    private void checkHoldTimeouts(long nowNanos) {
        patienceEndNanos = NEVER;
        if (held.isEmpty()) {
            return;
        }
        List<IpcConnection> now = List.copyOf(held);
        held.clear();
        for (IpcConnection connection : now) {
            long end = connection.checkHoldTimeout(nowNanos);
            if (end != NEVER) {
                held.add(connection);
                patienceEndNanos = Math.min(patienceEndNanos, end);
            }
        }
    }

    boolean isStopped() {
        return rate.flowControl() != 0;
    }

    int flowControl() {
        return rate.flowControl();
    }

    int requestsPerWakeUp() {
        return rate.requestsPerWakeUp();
    }

    // ---- The end of a loop iteration

    /**
     * Wakes the clients for the events sent since the last call, sends queued events, and closes failed connections.
     */
    public void flush(long nowNanos) {
        checkHoldTimeouts(nowNanos);
        retryNanos = NEVER;
        if (!dirty.isEmpty()) {
            ArrayList<IpcConnection> now = dirty;
            dirty = flushing;
            flushing = now;
            for (int i = 0; i < now.size(); i++) {
                IpcConnection connection = now.get(i);
                long retryAfterNanos = connection.flush(nowNanos);
                if (retryAfterNanos > 0) {
                    dirty.add(connection);
                    retryNanos = Math.min(retryNanos, nowNanos + retryAfterNanos);
                }
            }
            now.clear();
        }
        if (!doomed.isEmpty()) {
            List<IpcConnection> now = doomed;
            doomed = new ArrayList<>();
            now.forEach(IpcConnection::closeIfDoomed);
        }
        resumeAccepting(nowNanos);
    }

    private void resumeAccepting(long nowNanos) {
        if (!acceptPaused) {
            return;
        }
        if (acceptAgainNanos == NEVER) {
            acceptAgainNanos = nowNanos + ACCEPT_PAUSE_NANOS;
        } else if (nowNanos >= acceptAgainNanos) {
            acceptPaused = false;
            acceptAgainNanos = NEVER;
            watchListener(Epoll.IN);
        }
    }

    /**
     * Returns the latest time for the next call of {@link #flush} in nanoseconds, or {@link Long#MAX_VALUE} if there is
     * no deadline.
     */
    public long nextDeadlineNanos() {
        return Math.min(patienceEndNanos, Math.min(retryNanos, acceptAgainNanos));
    }

    /** Returns the connection with the largest backlog, preferring clients that have stopped reading. */
    @Nullable
    IpcConnection furthestBehind() {
        IpcConnection furthest = null;
        for (IpcConnection connection : connections) {
            if (furthest == null || connection.isFurtherBehindThan(furthest)) {
                furthest = connection;
            }
        }
        return furthest;
    }

    /** Reports the clients that have queued events and are able to read them. */
    public void reportLag(long nowNanos, ClientLagObserver observer) {
        for (IpcConnection connection : connections) {
            if (connection.isAwaited()) {
                observer.onLag(connection.waitingBytes(), connection.silentNanos(nowNanos));
            }
        }
    }

    void markDirty(IpcConnection connection) {
        dirty.add(connection);
    }

    void markDoomed(IpcConnection connection) {
        doomed.add(connection);
    }

    // ---- Support for connections, and queries

    IpcSettings settings() {
        return settings;
    }

    DescriptorPoller readiness() {
        return descriptorPoller;
    }

    EventMemoryBudget eventMemory() {
        return eventMemory;
    }

    /** Makes the buffer at least this long, and returns whether it was shorter. */
    boolean growRequestBuffer(int bytes) {
        boolean grows = requestBuffer.length < bytes;
        if (grows) {
            requestBuffer = new byte[bytes];
        }
        return grows;
    }

    byte[] requestBuffer() {
        return requestBuffer;
    }

    void log(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.QB, level, template, arguments);
    }

    void onClosed(IpcConnection connection) {
        closed++;
        connections.remove(connection);
        held.remove(connection);
    }

    /** Returns the number of open connections. */
    public int active() {
        return connections.size();
    }

    /** Returns the number of connections that have been closed. */
    public long closed() {
        return closed;
    }

    /** Visits the connections in the order in which they were accepted. */
    public void forEachConnection(Consumer<IpcConnection> visitor) {
        connections.forEach(visitor);
    }

    /** Disconnects all clients and stops listening. */
    @Override
    public void close() {
        if (over) {
            return;
        }
        over = true;
        descriptorPoller.remove(listener.fd());
        listener.close();
        if (socketPath != null) {
            FileSyscalls.unlink(socketPath);
        }
        List.copyOf(unfinished).forEach(this::abandon);
        List.copyOf(connections).forEach(IpcConnection::close);
        dirty.clear();
        doomed.clear();
    }
}
