package org.quorate.tools.libqb;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.message.Message;
import org.quorate.ipc.message.MessageHeader;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.process.Accounts;

/**
 * A connection to one service, with a deadline on every call. Unlike a session of the module {@code client} it never connects again and
 * starts no thread unless events are wanted: a tool has to end with the daemon, and to start quickly.
 */
final class ServiceChannel implements AutoCloseable {
    /** Holds the longest message, the event of two values of a map. The libraries' MiB costs the daemon milliseconds to set up. */
    private static final int BUFFER_BYTES = 64 * 1024;

    private static final long PAUSE_NANOS = 20_000_000;
    private static final int ROOT = 0;

    private final String service;
    private final IpcClient client;
    private final Duration budget;
    private final byte[] answer = new byte[BUFFER_BYTES];
    private @Nullable Thread reader;
    private volatile boolean closed;

    @FunctionalInterface
    interface Decoder<T> {
        @Nullable
        T decode(byte[] buffer, int offset, int length);
    }

    @FunctionalInterface
    interface Listener<T> {
        void on(T event) throws ClusterAccessException;
    }

    private ServiceChannel(String service, IpcClient client, Duration budget) {
        this.service = service;
        this.client = client;
        this.budget = budget;
    }

    /** @param directory of the sockets; {@code null} for abstract names */
    static ServiceChannel open(String service, @Nullable String directory, Duration budget)
            throws ClusterAccessException {
        long start = System.nanoTime();
        while (true) {
            try {
                return new ServiceChannel(
                        service, trusted(IpcClient.connect(service, BUFFER_BYTES, directory, budget)), budget);
            } catch (PosixException refused) {
                if (refused.errno() != Errno.EAGAIN || !pause(start, budget)) {
                    throw failure(service, refused.errno(), budget);
                }
            }
        }
    }

    /** While no daemon runs, any user may take the names of its sockets and claim a quorum. */
    private static IpcClient trusted(IpcClient client) throws ClusterAccessException {
        PeerCredentials server = client.server();
        if (server != null && server.uid() != ROOT && server.uid() != Accounts.effectiveUser()) {
            client.close();
            throw new ClusterAccessException(
                    StatusCode.SECURITY,
                    "the daemon belongs to user " + Integer.toUnsignedString(server.uid())
                            + ", neither to root nor to this user");
        }
        return client;
    }

    /** Whether there is time for another try. */
    private static boolean pause(long start, Duration budget) {
        LockSupport.parkNanos(PAUSE_NANOS);
        return System.nanoTime() - start < budget.toNanos();
    }

    private static ClusterAccessException failure(String service, int errno, Duration budget) {
        return switch (errno) {
            case Errno.EACCES, Errno.EPERM ->
                new ClusterAccessException(
                        StatusCode.ACCESS, "the daemon does not serve this user: see section uidgid of corosync.conf");
            case Errno.EAGAIN -> new ClusterAccessException(StatusCode.TRY_AGAIN, "the daemon is starting, or busy");
            case Errno.ETIMEDOUT ->
                new ClusterAccessException(
                        StatusCode.TIMEOUT, "the daemon did not answer within " + budget.toMillis() + " ms");
            default -> {
                PosixException cause = new PosixException("service " + service, errno);
                yield new ClusterAccessException(StatusCode.LIBRARY, String.valueOf(cause.getMessage()), cause);
            }
        };
    }

    /** 0 if the kernel did not tell. */
    long serverPid() {
        PeerCredentials server = client.server();
        return server == null ? 0 : server.pid();
    }

    void call(Message request) throws ClusterAccessException {
        call(request, (buffer, offset, length) -> true);
    }

    synchronized <T> T call(Message request, Decoder<T> decoder) throws ClusterAccessException {
        byte[] bytes = request.encode();
        long start = System.nanoTime();
        int length;
        do {
            length = client.call(bytes, bytes.length, answer, budget.toNanos());
        } while (isPutOff(length) && pause(start, budget));
        if (length < 0) {
            throw failure(service, -length, budget);
        }
        StatusCode status = status(length);
        if (status != StatusCode.OK) {
            throw new ClusterAccessException(status, "service " + service + " answers " + status.csName());
        }
        return decoded(decoder, answer, length);
    }

    /** The answer, or {@code null} if it is the refusal that is expected. */
    <T> @Nullable T callUnless(StatusCode expected, Message request, Decoder<T> decoder) throws ClusterAccessException {
        try {
            return call(request, decoder);
        } catch (ClusterAccessException refused) {
            if (refused.status() == expected) {
                return null;
            }
            throw refused;
        }
    }

    private boolean isPutOff(int length) {
        return length == -Errno.EAGAIN || status(length) == StatusCode.TRY_AGAIN;
    }

    private StatusCode status(int length) {
        if (length >= MessageHeader.RESPONSE_BYTES) {
            for (StatusCode status : StatusCode.values()) {
                if (status.number() == MessageHeader.error(answer, 0)) {
                    return status;
                }
            }
        }
        return StatusCode.MESSAGE_ERROR;
    }

    private <T> T decoded(Decoder<T> decoder, byte[] buffer, int length) throws ClusterAccessException {
        T message = decoder.decode(buffer, 0, length);
        if (message == null) {
            throw new ClusterAccessException(
                    StatusCode.MESSAGE_ERROR, "service " + service + " sent " + length + " bytes that make no sense");
        }
        return message;
    }

    /** Waits for an event that a call has asked for; others are passed over. */
    synchronized <T> T event(int id, Decoder<T> decoder) throws ClusterAccessException {
        long start = System.nanoTime();
        do {
            T event = next(id, decoder, answer, (int) budget.toMillis());
            if (event != null) {
                return event;
            }
        } while (System.nanoTime() - start < budget.toNanos());
        throw failure(service, Errno.ETIMEDOUT, budget);
    }

    private <T> @Nullable T next(int id, Decoder<T> decoder, byte[] buffer, int millis) throws ClusterAccessException {
        int length = client.nextEvent(buffer, millis);
        if (length < 0 && length != -Errno.EAGAIN) {
            throw failure(service, -length, budget);
        }
        return length > 0 && MessageHeader.id(buffer, 0) == id ? decoded(decoder, buffer, length) : null;
    }

    /** Tells the events of one kind, then why there are no more, on a thread of its own. */
    <T> void listen(int id, Decoder<T> decoder, Listener<T> listener, Consumer<ClusterAccessException> ended) {
        reader = Thread.ofPlatform().daemon().name(service + "-events").start(() -> {
            byte[] buffer = new byte[BUFFER_BYTES];
            try {
                while (!closed) {
                    T event = next(id, decoder, buffer, -1);
                    if (event != null) {
                        listener.on(event);
                    }
                }
            } catch (ClusterAccessException end) {
                if (!closed) {
                    ended.accept(end);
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
            // shared memory must not go while it is read
            if (reader == null || reader.join(budget)) {
                client.close();
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}
