package org.quorate.ipc.libqb;

import java.lang.foreign.Arena;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.Poll;
import org.quorate.posix.local.UnixSocket;

/** The client's side of a {@link ShmServerTransport}. */
final class ShmClientTransport implements IpcClientTransport {
    private static final int LIVE_REFERENCES = 2;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final int ROOM_MILLIS = 1000;

    private final UnixSocket setup;
    private final Arena arena;
    private final ShmRingBuffer requests;
    private final ShmRingBuffer responses;
    private final ShmRingBuffer events;

    private ShmClientTransport(
            UnixSocket setup, Arena arena, ShmRingBuffer requests, ShmRingBuffer responses, ShmRingBuffer events) {
        this.setup = setup;
        this.arena = arena;
        this.requests = requests;
        this.responses = responses;
        this.events = events;
    }

    @SuppressWarnings("MustBeClosedChecker") // The returned object closes the arena.
    static ShmClientTransport open(UnixSocket setup, IpcSetupResponse names) throws PosixException {
        // The arena is shared because any thread may use and close a client.
        Arena arena = Arena.ofShared();
        boolean done = false;
        try {
            int bytes = names.bufferBytes();
            ShmClientTransport channel = new ShmClientTransport(
                    setup,
                    arena,
                    ShmRingBuffer.open(names.requestName(), bytes, true, arena),
                    ShmRingBuffer.open(names.responseName(), bytes, false, arena),
                    ShmRingBuffer.open(names.eventName(), bytes, false, arena));
            done = true;
            return channel;
        } finally {
            if (!done) {
                arena.close();
            }
        }
    }

    @Override
    public int state() {
        return requests.references() == LIVE_REFERENCES ? 0 : -Errno.ENOTCONN;
    }

    @Override
    public int flowControl() {
        return requests.flowControl();
    }

    @Override
    public int send(byte[] message, int length) throws PosixException {
        int result = requests.write(message, length, message, 0, 0);
        return result == 0 ? announce() : result;
    }

    /**
     * Sends the wakeup byte, waiting for space in the socket if necessary. Without that byte the server would not read
     * the request.
     */
    private int announce() throws PosixException {
        while (true) {
            int written = setup.writeZeros(1);
            if (written == 1) {
                return 0;
            }
            if (written != -Errno.EAGAIN) {
                return -Errno.ENOTCONN;
            }
            if ((Poll.await(setup.fd(), Epoll.OUT, ROOM_MILLIS) & (Epoll.HUP | Epoll.ERR)) != 0) {
                return -Errno.ENOTCONN;
            }
        }
    }

    @Override
    public int receive(byte[] buffer, int millis) {
        return responses.read(buffer, millis * NANOS_PER_MS);
    }

    @Override
    public int eventDescriptor() {
        return setup.fd();
    }

    @Override
    public boolean hasEvent() {
        return events.available() > 0;
    }

    @Override
    public int event(byte[] buffer) {
        int length = events.read(buffer);
        if (length >= 0) {
            int _ = setup.skip(1);
        }
        return length;
    }

    @Override
    public void close() {
        arena.close();
    }
}
