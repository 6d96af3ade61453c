package org.quorate.client.service;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.client.AccessDeniedException;
import org.quorate.client.BackPressureException;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.connection.ServiceConnection;
import org.quorate.client.request.IpcMessageDecoder;
import org.quorate.client.request.IpcServiceCaller;
import org.quorate.ipc.message.IpcMessage;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.posix.Errno;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection to one service that reconnects when it is lost. A dedicated thread reads the events. Calls may come from
 * any thread and are serialized.
 */
final class ServiceSession implements IpcServiceCaller<ClusterException>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceSession.class);

    /** The initial backoff while the node answers "try again" or flow control blocks senders. */
    private static final long FIRST_PAUSE_NANOS = 50_000;

    private static final long LONGEST_PAUSE_NANOS = 5_000_000;

    private final NodeEndpoint endpoint;
    private final CorosyncService service;
    private final ConnectOptions options;
    private final ServiceListener listener;
    private final ClientScheduler clientScheduler;
    private final ClientScheduler.Task reader;
    private final Lock calls;
    private byte[] response = new byte[0];
    /** The buffer of the reader thread. */
    private byte[] event = new byte[0];

    private volatile @Nullable ServiceConnection connection;
    private volatile boolean closed;
    /** The reason why there is no connection. */
    private volatile @Nullable ClusterException cause;
    /** The error that ended the session because an event could not be handled, or {@code null} if there was none. */
    private volatile @Nullable ClusterException failure;

    /** Runs the calls of virtual threads, whose carrier threads a native call would pin. */
    private @Nullable ExecutorService carrier;

    /**
     * Creates a session without connecting.
     *
     * @param listener the listener, whose {@code connected} method is called by {@link #open}
     */
    ServiceSession(NodeEndpoint endpoint, CorosyncService service, ConnectOptions options, ServiceListener listener) {
        this.endpoint = endpoint;
        this.service = service;
        this.options = options;
        this.listener = listener;
        this.clientScheduler = endpoint.scheduling();
        this.reader = clientScheduler.newTask("quorate-" + service, this::read);
        this.calls = clientScheduler.newLock();
    }

    /** Connects for the first time and starts reading. */
    ServiceSession open() {
        connect();
        reader.start();
        return this;
    }

    private void connect() {
        ServiceConnection made = onPlatformThread(() -> endpoint.connect(service));
        calls.lock();
        try {
            if (response.length < made.leastBufferBytes()) {
                response = new byte[made.leastBufferBytes()];
            }
            connection = made;
        } finally {
            calls.unlock();
        }
        try {
            listener.connected();
        } catch (RuntimeException e) {
            drop(made);
            throw e;
        }
    }

    private void drop(ServiceConnection lost) {
        lost.abandon();
        calls.lock();
        try {
            connection = null;
            lost.close();
        } finally {
            calls.unlock();
        }
    }

    // ---- Events

    private void read() {
        // The loop does not test "closed", because a connection that was made during close() must still be released.
        while (true) {
            ServiceConnection current = connection;
            if (current == null) {
                return;
            }
            ClusterException end = readFrom(current);
            cause = end;
            drop(current);
            if (closed && failure == null) {
                return;
            }
            LOG.debug("{}: {}", service, end.getMessage());
            if (!notifyLost(end) || failure != null || !reconnect()) {
                return;
            }
        }
    }

    /** Reads events until the connection is lost, and returns the reason. */
    private ClusterException readFrom(ServiceConnection current) {
        event = new byte[current.leastBufferBytes()];
        ClusterException end;
        // The JVM interprets a running loop for tens of thousands of iterations, but soon compiles a method that it
        // calls.
        do {
            end = readEvent(current);
        } while (end == null);
        return end;
    }

    /** Waits for an event and handles it. Returns the reason to stop reading, or {@code null} to go on. */
    private @Nullable ClusterException readEvent(ServiceConnection current) {
        if (closed) {
            return new ClusterUnavailableException("closed");
        }
        int length = current.nextEvent(event);
        if (length == -Errno.EAGAIN) {
            return null;
        }
        if (length == -Errno.ENOBUFS && event.length < current.bufferBytes()) {
            event = new byte[current.bufferBytes()];
            return null;
        }
        if (length < 0) {
            return new ClusterUnavailableException(
                    "the connection to the node's service '" + service + "' is lost: " + Errno.text(-length));
        }
        if (length < IpcMessageHeader.RESPONSE_BYTES) {
            return new ClusterException("the node sent an event of " + length + " bytes, which is too short");
        }
        try {
            listener.event(IpcMessageHeader.id(event, 0), event, length);
            if (!current.hasEvent()) {
                listener.caughtUp();
            }
        } catch (RuntimeException | Error e) {
            return failed(e);
        }
        return null;
    }

    /**
     * Ends the session after an event could not be handled, because no event may be skipped. Later calls throw with
     * this reason.
     */
    private ClusterException failed(Throwable thrown) {
        LOG.error("Closing the connection to service '{}' because an event could not be handled", service, thrown);
        ClusterException why = thrown instanceof ClusterException known
                ? known
                : new ClusterException(
                        "an event from service '" + service + "' could not be handled: " + thrown, thrown);
        if (failure == null) {
            failure = why;
        }
        closed = true;
        return why;
    }

    /** Notifies the listener that the connection is lost. Returns {@code false} if the listener threw. */
    private boolean notifyLost(ClusterException end) {
        try {
            listener.lost(end);
            return true;
        } catch (RuntimeException | Error e) {
            cause = failed(e);
            return false;
        }
    }

    private boolean reconnect() {
        Duration wait = options.reconnect().first();
        long start = clientScheduler.nanoTime();
        while (!closed
                && Duration.ofNanos(clientScheduler.nanoTime() - start)
                                .compareTo(options.reconnect().patience())
                        < 0) {
            clientScheduler.pause(wait.toNanos());
            if (closed) {
                return false;
            }
            wait = options.reconnect().after(wait);
            try {
                connect();
                LOG.debug("{}: connected again", service);
                return true;
            } catch (ClusterException e) {
                cause = e;
            }
        }
        return false;
    }

    /** Returns the maximum size of a message, in bytes. */
    int bufferBytes() {
        return current("sending").bufferBytes();
    }

    int daemonPid() {
        return current("identifying the daemon").daemonPid();
    }

    /** Returns whether the calling thread is the reader thread. */
    boolean isReader() {
        return reader.isCurrent();
    }

    // ---- Calls

    /**
     * Sends a request, and repeats it until the call timeout while the node answers "try again" or "busy".
     *
     * @return the decoded response
     */
    @Override
    public <T> T call(String what, IpcMessage request, IpcMessageDecoder<T> decoder) {
        byte[] bytes = request.encode();
        return onPlatformThread(() -> callHere(what, bytes, decoder));
    }

    @Override
    public ClusterException failure(StatusCode status, String message, @Nullable Throwable cause) {
        return new ClusterException(message, cause);
    }

    @Override
    public boolean outlivesFailures() {
        return true;
    }

    /** Works like {@link #call}, but returns an empty result if the node answers with the status {@code absent}. */
    @Override
    public <T> Optional<T> callUnless(
            StatusCode absent, String what, IpcMessage request, IpcMessageDecoder<T> decoder) {
        try {
            return Optional.of(call(what, request, decoder));
        } catch (RequestRefusedException e) {
            if (e.status() == absent) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Sends a request once, and treats "busy" like any other refusal. */
    @Override
    public void callOnce(String what, IpcMessage request) {
        byte[] bytes = request.encode();
        StatusCode status = onPlatformThread(() -> {
            calls.lock();
            try {
                return exchange(what, bytes).status();
            } finally {
                calls.unlock();
            }
        });
        if (status != StatusCode.OK) {
            throw refusal(what, status);
        }
    }

    /** The outcome of a call. The response itself is in the buffer. */
    private record Answer(StatusCode status, int length) {}

    /** Sends one request and receives its response. The caller must hold the lock. */
    private Answer exchange(String what, byte[] request) {
        int length = current(what).call(request, request.length, response);
        return new Answer(length < 0 ? failed(what, -length) : status(what, length), length);
    }

    private <T> T callHere(String what, byte[] request, IpcMessageDecoder<T> decoder) {
        long start = clientScheduler.nanoTime();
        long pause = FIRST_PAUSE_NANOS;
        while (true) {
            StatusCode status;
            calls.lock();
            try {
                Answer answer = exchange(what, request);
                status = answer.status();
                if (status == StatusCode.OK) {
                    return whole(decoder.decode(response, 0, answer.length()), what, answer.length());
                }
            } finally {
                calls.unlock();
            }
            if (status != StatusCode.TRY_AGAIN && status != StatusCode.BUSY) {
                throw refusal(what, status);
            }
            if (clientScheduler.nanoTime() - start > options.callTimeout().toNanos()) {
                throw new ClusterTimeoutException(what + ": the node still answers " + status.csName() + " after "
                        + options.callTimeout().toMillis() + " ms");
            }
            clientScheduler.pause(pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
        }
    }

    private static <T> T whole(@Nullable T decoded, String what, int length) {
        if (decoded == null) {
            throw new ClusterException(what + ": the node's answer of " + length + " bytes is malformed");
        }
        return decoded;
    }

    private StatusCode status(String what, int length) {
        if (length < IpcMessageHeader.RESPONSE_BYTES) {
            throw new ClusterException(what + ": the node's answer of " + length + " bytes is too short");
        }
        int number = IpcMessageHeader.error(response, 0);
        try {
            return StatusCode.ofNumber(number);
        } catch (IllegalArgumentException e) {
            throw new ClusterException(what + ": the node answered with the unknown status " + number, e);
        }
    }

    private StatusCode failed(String what, int errno) {
        return switch (errno) {
            case Errno.EAGAIN -> StatusCode.TRY_AGAIN;
            case Errno.EMSGSIZE -> StatusCode.TOO_BIG;
            default -> throw lost(what, errno);
        };
    }

    /** Sends a multicast, and waits while flow control blocks senders. */
    void send(String what, byte[] message) {
        if (wouldPinCarrier()) {
            onPlatformThread(() -> {
                sendHere(what, message);
                return true;
            });
        } else {
            sendHere(what, message);
        }
    }

    /**
     * Sends a multicast unless flow control blocks senders or another thread is in a call. Returns whether it was sent.
     */
    boolean trySend(String what, byte[] message) {
        if (!calls.tryLock()) {
            return false;
        }
        try {
            int result = current(what).send(message, message.length);
            if (result != 0 && result != -Errno.EAGAIN) {
                throw lost(what, -result);
            }
            return result == 0;
        } finally {
            calls.unlock();
        }
    }

    private void sendHere(String what, byte[] message) {
        long pause = FIRST_PAUSE_NANOS;
        while (true) {
            int result;
            calls.lock();
            try {
                result = current(what).send(message, message.length);
            } finally {
                calls.unlock();
            }
            if (result == 0) {
                return;
            }
            if (result != -Errno.EAGAIN) {
                throw lost(what, -result);
            }
            if (isReader()) {
                throw new BackPressureException(
                        what + ": flow control blocks sending until this client has read more events");
            }
            clientScheduler.pause(pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
        }
    }

    /** Returns whether the session is closed, either by its owner or because an event could not be handled. */
    boolean isClosed() {
        return closed;
    }

    private ServiceConnection current(String what) {
        ServiceConnection current = connection;
        if (closed) {
            ClusterException why = failure;
            throw new ClusterException(what + ": closed" + (why == null ? "" : ", because " + why.getMessage()), why);
        }
        if (current == null) {
            ClusterException why = cause;
            throw new ClusterUnavailableException(
                    what + ": not connected" + (why == null ? "" : ", because " + why.getMessage()), why);
        }
        return current;
    }

    private static ClusterException lost(String what, int errno) {
        return new ClusterUnavailableException(what + ": the connection to the node is lost: " + Errno.text(errno));
    }

    private static ClusterException refusal(String what, StatusCode status) {
        String text = what + ": " + status.csName();
        return status == StatusCode.ACCESS || status == StatusCode.SECURITY
                ? new AccessDeniedException(text)
                : new RequestRefusedException(text, status);
    }

    private boolean wouldPinCarrier() {
        return Thread.currentThread().isVirtual() && endpoint.waitsInNativeCode();
    }

    private <T> T onPlatformThread(Supplier<T> work) {
        if (!wouldPinCarrier()) {
            return work.get();
        }
        try {
            return carrier().submit(work::get).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClusterException known) {
                known.addSuppressed(e); // This adds the caller's stack trace.
                throw known;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted during a call; it is unknown whether the call took effect", e);
        }
    }

    private synchronized ExecutorService carrier() {
        if (carrier == null) {
            carrier = Executors.newCachedThreadPool(Thread.ofPlatform()
                    .daemon()
                    .name("quorate-" + service + "-call-", 0)
                    .factory());
        }
        return carrier;
    }

    @Override
    public void close() {
        closed = true;
        ServiceConnection current = connection;
        if (current != null) {
            current.abandon();
        }
        reader.wake();
        if (!isReader()) {
            try {
                reader.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        synchronized (this) {
            if (carrier != null) {
                carrier.shutdown();
            }
        }
    }
}
