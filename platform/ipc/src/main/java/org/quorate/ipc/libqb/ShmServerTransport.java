package org.quorate.ipc.libqb;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.local.UnixSocket;
import org.quorate.posix.memory.SharedMemory;

/**
 * The server's side of the shared-memory transport, which has three ring buffers. The setup socket carries one wakeup
 * byte for each request and each event (spec 40 §3).
 */
final class ShmServerTransport implements IpcServerTransport {
    private final UnixSocket setup;
    private final String service;
    private final String directory;
    private final Arena arena;
    private final ShmRingBuffer requests;
    private final ShmRingBuffer responses;
    private final ShmRingBuffer events;
    /** The number of events in the ring whose wakeup byte has not been written to the socket. */
    private int unannounced;

    private ShmServerTransport(
            UnixSocket setup,
            String service,
            String directory,
            Arena arena,
            ShmRingBuffer requests,
            ShmRingBuffer responses,
            ShmRingBuffer events) {
        this.setup = setup;
        this.service = service;
        this.directory = directory;
        this.arena = arena;
        this.requests = requests;
        this.responses = responses;
        this.events = events;
    }

    @SuppressWarnings("MustBeClosedChecker") // The returned object closes the arena.
    static ShmServerTransport create(
            UnixSocket setup, String service, String directory, int bufferBytes, PeerCredentials client)
            throws PosixException {
        Arena arena = Arena.ofConfined();
        List<ShmRingBuffer> rings = new ArrayList<>();
        boolean done = false;
        try {
            for (String kind : List.of("request", "response", "event")) {
                String name = name(directory, kind, service);
                rings.add(ShmRingBuffer.create(name, bufferBytes, client.uid(), client.gid(), arena));
            }
            done = true;
            return new ShmServerTransport(setup, service, directory, arena, rings.get(0), rings.get(1), rings.get(2));
        } finally {
            if (!done) {
                rings.forEach(ShmRingBuffer::unlink);
                arena.close();
            }
        }
    }

    private static String name(String directory, String kind, String service) {
        return directory + "/qb-" + kind + '-' + service;
    }

    @Override
    public IpcSetupResponse describe(int bufferBytes) {
        return new IpcSetupResponse(
                0,
                IpcTransportKind.SHM.number(),
                bufferBytes,
                name(directory, "request", service),
                name(directory, "response", service),
                name(directory, "event", service));
    }

    @Override
    public int requestDescriptor() {
        return setup.fd();
    }

    @Override
    public int waiting() {
        return requests.available();
    }

    @Override
    public boolean isNext(IntPredicate ids) {
        return requests.isNext(ids);
    }

    @Override
    public int receive(byte[] buffer) {
        return requests.read(buffer);
    }

    @Override
    public void received(int count) {
        int left = count;
        while (left > 0) {
            int read = setup.skip(left);
            if (read <= 0) {
                return; // The next epoll event shows whether the byte is late or the client has exited.
            }
            left -= read;
        }
    }

    @Override
    public int respond(byte[] message, int offset, int length) {
        return responses.write(message, 0, message, offset, length);
    }

    @Override
    public int event(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength) {
        return announced(events.write(head, headLength, body, bodyOffset, bodyLength));
    }

    @Override
    public int event(MemorySegment message) {
        return announced(events.write(message));
    }

    private int announced(int result) {
        if (result == 0) {
            unannounced++;
        }
        return result;
    }

    @Override
    public int wake() {
        while (unannounced > 0) {
            int written = setup.writeZeros(unannounced);
            if (written <= 0) {
                return written == -Errno.EAGAIN ? unannounced : 0; // The hangup reveals a dead peer.
            }
            unannounced -= written;
        }
        return 0;
    }

    @Override
    public void setFlowControl(int value) {
        requests.setFlowControl(value);
    }

    @Override
    public void close() {
        closeRing(events);
        closeRing(responses);
        closeRing(requests);
        arena.close();
    }

    private static void closeRing(ShmRingBuffer ring) {
        ring.unlink();
        try {
            ring.dereference();
            SharedMemory.settle();
        } catch (InternalError e) {
            // The client has truncated the file, so it need not be notified.
        }
    }
}
