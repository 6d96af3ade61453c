package org.quorate.client.oneshot;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.LibqbSockets;
import org.quorate.client.request.IpcMessageDecoder;
import org.quorate.client.request.IpcServiceCaller;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.message.IpcMessage;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.PeerCredentials;

/**
 * A connection to one service, with a timeout on every call. It never reconnects, and it starts a thread only if events are wanted,
 * because a tool has to exit with the daemon and to start quickly.
 */
final class OneShotSession<E extends Exception> implements IpcServiceCaller<E>, AutoCloseable {
    /**
     * The buffer size, which fits the longest message: a cmap event with two values. The 1 MiB that corosync's
     * libraries use takes the daemon milliseconds to set up.
     */
    private static final int BUFFER_BYTES = IpcSettings.CONTROL_MESSAGE_BYTES;

    private static final long PAUSE_NANOS = 20_000_000;

    private final CorosyncService service;
    private final Duration timeout;
    private final ClientExceptionFactory<E> clientExceptionFactory;
    private final IpcClient client;
    private final byte[] answer = new byte[BUFFER_BYTES];
    private @Nullable Thread reader;
    private volatile boolean closed;

    /**
     * Connects to the service.
     *
     * @param directory the directory of the sockets, or {@code null} for abstract names
     */
    OneShotSession(
            CorosyncService service, @Nullable String directory, Duration timeout, ClientExceptionFactory<E> factory)
            throws E {
        this.service = service;
        this.timeout = timeout;
        this.clientExceptionFactory = factory;
        try {
            client = LibqbSockets.connect(service, directory, BUFFER_BYTES, timeout, timeout);
        } catch (PosixException refused) {
            throw failure(refused.errno());
        }
        Optional<String> owner = LibqbSockets.untrustedOwner(client);
        if (owner.isPresent()) {
            client.close();
            throw failure(StatusCode.SECURITY, "the daemon runs as " + owner.get(), null);
        }
    }

    @Override
    public E failure(StatusCode status, String message, @Nullable Throwable cause) {
        return clientExceptionFactory.create(status, message, cause);
    }

    private E failure(int errno) {
        return switch (errno) {
            case Errno.EACCES, Errno.EPERM ->
                failure(
                        StatusCode.ACCESS,
                        "the daemon denies access to this user; see the uidgid section of corosync.conf",
                        null);
            case Errno.EAGAIN -> failure(StatusCode.TRY_AGAIN, "the daemon is starting or busy", null);
            case Errno.ETIMEDOUT ->
                failure(StatusCode.TIMEOUT, "the daemon did not answer within " + timeout.toMillis() + " ms", null);
            default -> {
                PosixException cause = new PosixException("service " + service, errno);
                yield failure(StatusCode.LIBRARY, String.valueOf(cause.getMessage()), cause);
            }
        };
    }

    @Override
    public boolean outlivesFailures() {
        return false;
    }

    /** Returns the daemon's process ID, or 0 if the kernel has not reported it. */
    long serverPid() {
        PeerCredentials server = client.server();
        return server == null ? 0 : server.pid();
    }

    @Override
    public synchronized <T> T call(String what, IpcMessage request, IpcMessageDecoder<T> decoder) throws E {
        return accepted(decoder, exchange(request));
    }

    @Override
    public synchronized <T> Optional<T> callUnless(
            StatusCode absent, String what, IpcMessage request, IpcMessageDecoder<T> decoder) throws E {
        int length = exchange(request);
        return status(length) == absent ? Optional.empty() : Optional.of(accepted(decoder, length));
    }

    /** Makes an ordinary call, because this mode never repeats a request that is answered with "busy". */
    @Override
    public void callOnce(String what, IpcMessage request) throws E {
        call(what, request);
    }

    /** Sends a request and returns the length of the response, which is in {@link #answer}. */
    private int exchange(IpcMessage request) throws E {
        byte[] bytes = request.encode();
        long start = System.nanoTime();
        int length;
        do {
            length = client.call(bytes, bytes.length, answer, timeout.toNanos());
        } while (isPutOff(length) && pause(start));
        if (length < 0) {
            throw failure(-length);
        }
        return length;
    }

    /** Pauses, and returns whether there is time for another attempt. */
    private boolean pause(long start) {
        ClientScheduler.MACHINE.pause(PAUSE_NANOS);
        return System.nanoTime() - start < timeout.toNanos();
    }

    private boolean isPutOff(int length) {
        return length == -Errno.EAGAIN || status(length) == StatusCode.TRY_AGAIN;
    }

    private StatusCode status(int length) {
        if (length >= IpcMessageHeader.RESPONSE_BYTES) {
            for (StatusCode status : StatusCode.values()) {
                if (status.number() == IpcMessageHeader.error(answer, 0)) {
                    return status;
                }
            }
        }
        return StatusCode.MESSAGE_ERROR;
    }

    private <T> T accepted(IpcMessageDecoder<T> decoder, int length) throws E {
        StatusCode status = status(length);
        if (status != StatusCode.OK) {
            throw failure(status, "service " + service + " returned " + status.csName(), null);
        }
        return decoded(decoder, answer, length);
    }

    private <T> T decoded(IpcMessageDecoder<T> decoder, byte[] buffer, int length) throws E {
        T message = decoder.decode(buffer, 0, length);
        if (message == null) {
            throw failure(
                    StatusCode.MESSAGE_ERROR,
                    "service " + service + " sent a malformed message of " + length + " bytes",
                    null);
        }
        return message;
    }

    /** Waits for an event that a call has asked for, and skips all others. */
    synchronized <T> T event(int id, IpcMessageDecoder<T> decoder) throws E {
        long start = System.nanoTime();
        do {
            T event = next(id, decoder, answer, (int) timeout.toMillis());
            if (event != null) {
                return event;
            }
        } while (System.nanoTime() - start < timeout.toNanos());
        throw failure(Errno.ETIMEDOUT);
    }

    private <T> @Nullable T next(int id, IpcMessageDecoder<T> decoder, byte[] buffer, int millis) throws E {
        int length = client.nextEvent(buffer, millis);
        if (length < 0 && length != -Errno.EAGAIN) {
            throw failure(-length);
        }
        return length > 0 && IpcMessageHeader.id(buffer, 0) == id ? decoded(decoder, buffer, length) : null;
    }

    /** Starts a thread that delivers the events of one kind, and then the reason why there are no more. */
    <T> void listen(int id, IpcMessageDecoder<T> decoder, OneShotEventListener<T, E> listener, Consumer<E> ended) {
        reader = Thread.ofPlatform().daemon().name(service + "-events").start(() -> {
            byte[] buffer = new byte[BUFFER_BYTES];
            try {
                while (!closed) {
                    T event = next(id, decoder, buffer, -1);
                    if (event != null) {
                        listener.on(event);
                    }
                }
            } catch (RuntimeException bug) {
                throw bug;
            } catch (Exception end) {
                if (!closed) {
                    ended.accept(clientExceptionFactory.type().cast(end));
                }
            }
        });
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        client.abandon();
        try {
            // Shared memory must not be unmapped while the reader thread uses it.
            if (reader == null || reader.join(timeout)) {
                client.close();
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}
