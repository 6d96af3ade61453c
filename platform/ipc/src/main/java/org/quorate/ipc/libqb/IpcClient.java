package org.quorate.ipc.libqb;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.Poll;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixSocket;

/**
 * A client for any libqb server, whether Quorate or corosync, over the transport that the server chooses (spec 40 §7).
 * Calls block and must come from one thread at a time. Only {@link #nextEvent} may run concurrently, on another thread.
 */
public final class IpcClient implements AutoCloseable {
    /** The flow-control limit for all requests except multicasts. */
    public static final int ORDINARY = 1;
    /** The flow-control limit for a cpg multicast, which is also refused while the ring is busy or synchronizing. */
    public static final int MULTICAST = 2;

    private static final int MIN_BUFFER_BYTES = IpcSetupResponse.BYTES;
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(10);
    /** The interval at which a waiting call checks whether the server is still alive. */
    private static final int SLICE_MILLIS = 500;

    private static final int GONE = Epoll.HUP | Epoll.ERR | Poll.NVAL;

    private final UnixSocket setup;
    private final IpcClientTransport channel;
    private final @Nullable PeerCredentials server;
    private final int bufferBytes;
    private boolean closed;
    private boolean late;

    private IpcClient(UnixSocket setup, IpcClientTransport channel, @Nullable PeerCredentials server, int bufferBytes) {
        this.setup = setup;
        this.channel = channel;
        this.server = server;
        this.bufferBytes = bufferBytes;
    }

    /**
     * Connects to a service.
     *
     * @param wantedBufferBytes the maximum size of a message in either direction; the server may grant a different size
     * @param socketDirectory the directory of the server's socket file, or {@code null} for an abstract socket
     * @throws PosixException with the server's error number if it refuses, or with ECONNREFUSED or ENOENT if no server
     *     is listening
     */
    public static IpcClient connect(String service, int wantedBufferBytes, @Nullable String socketDirectory)
            throws PosixException {
        return connect(service, wantedBufferBytes, socketDirectory, SETUP_TIMEOUT);
    }

    /**
     * Connects like the other overload, but fails with ETIMEDOUT if the server does not answer within {@code timeout}.
     */
    public static IpcClient connect(
            String service, int wantedBufferBytes, @Nullable String socketDirectory, Duration timeout)
            throws PosixException {
        UnixAddress address = socketDirectory == null
                ? UnixAddress.ofPaddedAbstract(service)
                : UnixAddress.ofPath(socketDirectory + '/' + service);
        UnixSocket setup = UnixSocket.connect(address);
        boolean done = false;
        try {
            setup.passCredentials(true);
            byte[] request = new IpcSetupRequest(Math.max(wantedBufferBytes, MIN_BUFFER_BYTES)).encode();
            int written = setup.write(request, 0, request.length);
            if (written != request.length) {
                throw new PosixException("send to " + service, written < 0 ? -written : Errno.EAGAIN);
            }
            IpcClient client = receiveAnswer(setup, service, timeout);
            done = true;
            return client;
        } finally {
            if (!done) {
                setup.close();
            }
        }
    }

    private static IpcClient receiveAnswer(UnixSocket setup, String service, Duration timeout) throws PosixException {
        byte[] answer = new byte[IpcSetupResponse.BYTES];
        PeerCredentials[] server = new PeerCredentials[1];
        int received = 0;
        long deadline = System.nanoTime() + timeout.toNanos();
        while (received < answer.length) {
            int length = setup.readWithCredentials(
                    answer, received, answer.length - received, attached -> server[0] = attached);
            if (length == 0 || length == -Errno.ECONNRESET) {
                throw new PosixException("connection to " + service, Errno.ENOTCONN);
            }
            if (length == -Errno.EAGAIN) {
                long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (left <= 0) {
                    throw new PosixException("answer of " + service, Errno.ETIMEDOUT);
                }
                Poll.await(setup.fd(), Epoll.IN, (int) left);
            } else if (length < 0) {
                throw new PosixException("receive from " + service, -length);
            } else {
                received += length;
            }
        }
        setup.passCredentials(false);
        IpcSetupResponse response = IpcSetupResponse.decode(answer);
        if (response == null) {
            throw new PosixException("answer of " + service, Errno.EBADMSG);
        }
        if (response.error() != 0) {
            throw new PosixException("connect to " + service, -response.error());
        }
        IpcTransportKind kind = IpcTransportKind.ofNumber(response.transport());
        if (kind == null) {
            throw new PosixException("transport of " + service, Errno.EOPNOTSUPP);
        }
        IpcClientTransport channel = kind == IpcTransportKind.SHM
                ? ShmClientTransport.open(setup, response)
                : SocketClientTransport.open(response);
        return new IpcClient(setup, channel, server[0], response.bufferBytes());
    }

    /** Returns the negotiated size of each channel, in bytes. */
    public int bufferBytes() {
        return bufferBytes;
    }

    /** Returns the real IDs of the server process, or {@code null} if the kernel did not report them. */
    public @Nullable PeerCredentials server() {
        return server;
    }

    /**
     * Sends a request without waiting for an answer.
     *
     * @param flowControlLimit {@link #ORDINARY} or {@link #MULTICAST}
     * @return 0, or a negated error number: EAGAIN (the channel is full or flow control is active; try again),
     *     EMSGSIZE, or ENOTCONN (the server has disconnected)
     */
    public int send(byte[] message, int length, int flowControlLimit) {
        if (closed) {
            return -Errno.ENOTCONN;
        }
        if (length > bufferBytes) {
            return -Errno.EMSGSIZE;
        }
        try {
            int state = channel.state();
            if (state != 0) {
                return state;
            }
            int word = channel.flowControl();
            if (word > 0 && word <= flowControlLimit) {
                return -Errno.EAGAIN;
            }
            return channel.send(message, length);
        } catch (PosixException e) {
            return -e.errno();
        } catch (InternalError e) {
            return -Errno.ENOTCONN; // The shared files were truncated.
        }
    }

    /**
     * Sends a request and waits for its answer as long as the server is alive.
     *
     * @return the length of the answer, or a negated error number as for {@link #send}; ENOBUFS if the answer is longer
     *     than the buffer
     */
    public int call(byte[] request, int length, byte[] response) {
        return call(request, length, response, Long.MAX_VALUE);
    }

    /**
     * Calls like the other overload, with a timeout. After ETIMEDOUT the connection is abandoned, because the late
     * answer would be mistaken for that of the next call.
     */
    public int call(byte[] request, int length, byte[] response, long timeoutNanos) {
        int sent = late ? -Errno.ENOTCONN : send(request, length, ORDINARY);
        if (sent != 0) {
            return sent;
        }
        try {
            int slice = Math.clamp(TimeUnit.NANOSECONDS.toMillis(timeoutNanos), 1, SLICE_MILLIS);
            long start = System.nanoTime();
            while (true) {
                int received = channel.receive(response, slice);
                if (received != -Errno.ETIMEDOUT) {
                    return received;
                }
                if ((Poll.await(setup.fd(), 0, 0) & GONE) != 0) {
                    return -Errno.ENOTCONN;
                }
                if (System.nanoTime() - start >= timeoutNanos) {
                    late = true;
                    abandon();
                    return -Errno.ETIMEDOUT;
                }
            }
        } catch (PosixException e) {
            return -e.errno();
        } catch (InternalError e) {
            return -Errno.ENOTCONN;
        }
    }

    /**
     * Reads the next event.
     *
     * @param millis the timeout; 0 does not wait, and a negative value waits indefinitely
     * @return the length of the event, {@code -EAGAIN} if none arrived, or {@code -ENOTCONN} if the server has
     *     disconnected
     */
    public int nextEvent(byte[] buffer, int millis) {
        if (closed) {
            return -Errno.ENOTCONN;
        }
        try {
            int fd = channel.eventDescriptor();
            long conditions = fd == setup.fd()
                    ? Poll.await(fd, Epoll.IN, millis)
                    : Poll.await(fd, Epoll.IN, setup.fd(), 0, millis);
            if (conditions == 0) {
                return -Errno.EAGAIN;
            }
            int length = channel.event(buffer);
            if (length != -Errno.EAGAIN) {
                return length;
            }
            return ((conditions | conditions >>> 16) & GONE) != 0 ? -Errno.ENOTCONN : -Errno.EAGAIN;
        } catch (PosixException e) {
            return -e.errno();
        } catch (InternalError e) {
            return -Errno.ENOTCONN;
        }
    }

    /** Returns true only if an event is waiting for {@link #nextEvent}. It makes no system call, and so may miss one. */
    public boolean hasEvent() {
        try {
            return !closed && channel.hasEvent();
        } catch (InternalError filesAreGone) {
            // The next call of nextEvent reports that.
            return false;
        }
    }

    /**
     * Shuts the connection down without releasing its resources. A thread that waits in {@link #nextEvent} gets
     * {@code -ENOTCONN}. Any thread may call this.
     */
    public void abandon() {
        setup.shutdown();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            setup.shutdown();
            setup.close();
            channel.close();
        }
    }
}
