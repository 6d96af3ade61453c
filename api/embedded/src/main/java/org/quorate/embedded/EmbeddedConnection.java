package org.quorate.embedded;

import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.client.connection.ServiceConnection;
import org.quorate.ipc.libqb.IpcEventQueueLimits;
import org.quorate.posix.Errno;
import org.quorate.runtime.ipc.InProcessClient;
import org.quorate.services.framework.ServiceId;

/**
 * A connection to one service of a node in the same process. Requests go to the node's thread, and events come back,
 * through queues. The limits are those for socket clients: a client that does not read is throttled and eventually
 * disconnected.
 */
final class EmbeddedConnection extends InProcessClient implements ServiceConnection {
    /**
     * The maximum number of multicasts queued for the node's thread. The fastest sender produces that many in a few
     * milliseconds.
     */
    private static final int MAX_WAITING = 4096;

    private static final long MAX_WAITING_BYTES = 4 * 1024 * 1024;

    private final EmbeddedClientRegistry clients;
    private final Runnable serving;

    // ---- Passed to the node's thread
    private final ConcurrentLinkedQueue<byte[]> requests = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingRequests = new AtomicLong();
    private final AtomicLong waitingBytes = new AtomicLong();
    /** Whether the node's thread has been asked to serve this connection and has not started yet. */
    private final AtomicBoolean isCalled = new AtomicBoolean();
    /** The request whose caller is waiting, with the buffer for its response. */
    private volatile @Nullable Call call;

    // ---- Passed from the node's thread
    private final ConcurrentLinkedQueue<byte[]> events = new ConcurrentLinkedQueue<>();
    private final AtomicLong eventBytes = new AtomicLong();
    /** The number of events that the reader has taken. */
    private volatile long eventsRead;

    private volatile @Nullable Thread reader;
    private volatile boolean gone;
    private volatile boolean abandoned;
    /** Whether the client is barred from sending while it is behind in reading its events. */
    private volatile boolean heldByFlowControl = true;

    // ---- State that is confined to the node's thread
    private boolean told;
    private boolean dropsEvents;
    private long eventsReadBefore;
    private long silentSinceNanos;
    private long silentNanos;

    EmbeddedConnection(EmbeddedClientRegistry clients, ServiceId service, long number) {
        super(service, number);
        this.clients = clients;
        this.serving = () -> clients.serve(this);
    }

    // ---- The application's side

    @Override
    public int send(byte[] message, int length) {
        if (gone) {
            return -Errno.ENOTCONN;
        }
        if (length > bufferBytes()) {
            return -Errno.EMSGSIZE;
        }
        boolean isFull = waitingRequests.get() >= MAX_WAITING || waitingBytes.get() >= MAX_WAITING_BYTES;
        if (isFull || (heldByFlowControl && isBehind())) {
            return -Errno.EAGAIN;
        }
        waitingRequests.incrementAndGet();
        waitingBytes.addAndGet(length);
        requests.add(message.length == length ? message : Arrays.copyOf(message, length));
        return callNode() ? 0 : -Errno.ENOTCONN;
    }

    /** Asks the node's thread to serve this connection. */
    private boolean callNode() {
        if (isCalled.compareAndSet(false, true) && !clients.submit(serving)) {
            gone = true;
            return false;
        }
        return true;
    }

    @Override
    public int call(byte[] request, int length, byte[] response) {
        if (length > bufferBytes()) {
            return -Errno.EMSGSIZE;
        }
        Thread caller = Thread.currentThread();
        Call made = new Call(request, length, response, () -> LockSupport.unpark(caller));
        call = made;
        if (gone || !callNode()) {
            return -Errno.ENOTCONN;
        }
        boolean interrupted = false;
        while (made.result() == 0 && !gone) {
            LockSupport.park(this);
            // The wait continues after an interrupt, because the next call would take this response for its own.
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return made.result() == 0 ? -Errno.ENOTCONN : made.result();
    }

    @Override
    public int nextEvent(byte[] buffer) {
        byte[] event = events.poll();
        if (event == null) {
            event = awaitEvent();
        }
        if (event == null) {
            return -Errno.ENOTCONN;
        }
        took(event);
        System.arraycopy(event, 0, buffer, 0, event.length);
        return event.length;
    }

    @Override
    public boolean hasEvent() {
        return !events.isEmpty();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the single reader thread updates the counter.
    private void took(byte[] event) {
        eventsRead++;
        count(-event.length);
    }

    private void count(long bytes) {
        eventBytes.addAndGet(bytes);
        clients.addUnread(bytes);
    }

    /** Waits for the next event. Returns {@code null} if no more events will arrive. */
    private byte @Nullable [] awaitEvent() {
        reader = Thread.currentThread();
        boolean interrupted = false;
        byte[] event = events.poll();
        while (event == null && !gone && !abandoned) {
            LockSupport.park(this);
            interrupted |= Thread.interrupted();
            event = events.poll();
        }
        reader = null;
        if (event == null) {
            event = events.poll(); // An event may have been queued just before the end.
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return event;
    }

    @Override
    public void abandon() {
        abandoned = true;
        wakeReader();
    }

    @Override
    public void close() {
        abandoned = true;
        clients.disconnect(this);
    }

    private void wakeReader() {
        Thread waiting = reader;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
    }

    // ---- The node's side

    /**
     * Processes requests in the order in which they were made.
     *
     * @return whether more requests are waiting
     */
    boolean serve(int limit) {
        isCalled.set(false);
        // A request may end the session.
        for (int taken = 0; isOpen() && taken < limit; taken++) {
            if (clients.isStopped(service())) {
                return hasRequest();
            }
            byte[] request = requests.poll();
            Call next = call;
            if (request != null) {
                waitingRequests.decrementAndGet();
                waitingBytes.addAndGet(-request.length);
                take(request);
            } else if (next != null) {
                call = null;
                take(next);
            } else {
                return false;
            }
        }
        return isOpen() && hasRequest();
    }

    private boolean hasRequest() {
        return call != null || !requests.isEmpty();
    }

    @Override
    public void event(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength) {
        if (gone || dropsEvents) {
            return;
        }
        if ((long) headLength + bodyLength > bufferBytes()) {
            clients.tooLong(this, headLength + bodyLength);
            return;
        }
        super.event(head, headLength, body, bodyOffset, bodyLength);
    }

    @Override
    protected void add(byte[] event) {
        count(event.length);
        events.add(event);
        clients.checkMemory();
        if (!told) {
            told = true;
            clients.scheduleWakeup(this);
        }
    }

    /** Wakes the reader at the end of a loop iteration that produced events. */
    void wake() {
        told = false;
        wakeReader();
    }

    @Override
    protected IpcEventQueueLimits limits() {
        return clients.limits().events();
    }

    @Override
    public void holdByFlowControl(boolean hold) {
        if (heldByFlowControl != hold) {
            heldByFlowControl = hold;
        }
    }

    /**
     * Returns for how long the client has read none of its waiting events, in nanoseconds. It must be called in every
     * loop iteration.
     */
    long silentNanos(long nowNanos) {
        long read = eventsRead;
        if (unreadBytes() == 0 || read != eventsReadBefore) {
            eventsReadBefore = read;
            silentSinceNanos = nowNanos;
        }
        silentNanos = nowNanos - silentSinceNanos;
        return silentNanos;
    }

    /**
     * Returns whether the client is {@linkplain #isOverwhelmed overwhelmed} and has read nothing for longer than a
     * working client would.
     */
    boolean isLost() {
        return isOverwhelmed() && silentNanos >= limits().patienceNanos();
    }

    /** Compares the backlogs. A client that has stopped reading counts as further behind than one that still reads. */
    boolean isFurtherBehindThan(EmbeddedConnection other) {
        boolean reads = silentNanos < IpcEventQueueLimits.READING_NANOS;
        return reads != other.silentNanos < IpcEventQueueLimits.READING_NANOS
                ? !reads
                : unreadBytes() > other.unreadBytes();
    }

    @Override
    protected long unreadBytes() {
        return eventBytes.get();
    }

    /** Discards all waiting and future events, because the connection is about to be closed. */
    void dropEvents() {
        dropsEvents = true;
        for (byte[] event = events.poll(); event != null; event = events.poll()) {
            count(-event.length);
        }
    }

    /** Ends the session on behalf of either side. Events that are already queued can still be read. */
    void end() {
        endSession(true);
        gone = true;
        requests.clear();
        Call waiting = call;
        if (waiting != null) {
            waiting.abandon();
        }
        wakeReader();
    }
}
