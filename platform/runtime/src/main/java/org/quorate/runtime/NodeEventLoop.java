package org.quorate.runtime;

import java.util.List;
import org.quorate.base.IpAddress;
import org.quorate.engine.Node;
import org.quorate.ipc.libqb.EpollDescriptorPoller;
import org.quorate.knet.SendError;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.runtime.net.LinkSocketListener;
import org.quorate.runtime.net.LinkSockets;

/**
 * The event loop of the single thread that owns the node. Each iteration waits for datagrams, requests or the next
 * deadline, passes everything that is pending to the node, and then sends the node's output in one batch.
 */
public final class NodeEventLoop implements LinkSocketListener {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * How long the loop keeps sending after the node has exited, if the kernel did not accept all datagrams
     * immediately.
     */
    private static final long LAST_FLUSH_NANOS = 200 * NANOS_PER_MS;

    private final Epoll epoll;
    private final EpollDescriptorPoller readiness;
    private final Node node;
    private final LinkSockets sockets;
    private final MonotonicClock clock;
    private final EventLoopHook[] parts;
    private final SchedulingStallDetector watch = new SchedulingStallDetector();

    /**
     * Creates the loop.
     *
     * @param readiness handles all descriptors in the epoll set except those of the links
     * @param parts the hooks, in the order in which they run after the node's inputs
     */
    public NodeEventLoop(
            Epoll epoll,
            EpollDescriptorPoller readiness,
            Node node,
            LinkSockets sockets,
            MonotonicClock clock,
            List<EventLoopHook> parts) {
        this.epoll = epoll;
        this.readiness = readiness;
        this.node = node;
        this.sockets = sockets;
        this.clock = clock;
        this.parts = parts.toArray(EventLoopHook[]::new);
    }

    /** Runs the node until it exits. */
    public void run() throws PosixException {
        node.start(clock.nanos());
        sockets.flush();
        watch.start(clock.nanos());
        while (!node.hasExited()) {
            turn();
        }
        long end = clock.nanos() + LAST_FLUSH_NANOS;
        while (sockets.isSending() && clock.nanos() < end) {
            dispatch(epoll.await(10 * NANOS_PER_MS), clock.nanos());
            sockets.advanceTo(clock.nanos());
            sockets.flush();
        }
    }

    private void turn() throws PosixException {
        int ready = epoll.await(untilNanos(nextDeadlineNanos(), clock.nanos()));
        long wokeNanos = clock.nanos();
        watch.check(wokeNanos, node);
        sockets.retry(wokeNanos);
        sockets.advanceTo(wokeNanos);
        dispatch(ready, wokeNanos);
        node.onTimers(clock.nanos());
        sockets.flush();
        long sentNanos = clock.nanos();
        for (EventLoopHook part : parts) {
            part.afterInputs(sentNanos);
        }
        sockets.flush();
    }

    /**
     * Returns the time until a deadline. A deadline may be any number, and one far in the past must not overflow into
     * the future.
     */
    static long untilNanos(long deadlineNanos, long nowNanos) {
        return deadlineNanos <= nowNanos ? 0 : deadlineNanos - nowNanos;
    }

    private long nextDeadlineNanos() {
        long deadline = Math.min(node.nextDeadlineNanos(), watch.nextDeadlineNanos());
        deadline = Math.min(deadline, sockets.nextDeadlineNanos());
        for (EventLoopHook part : parts) {
            deadline = Math.min(deadline, part.nextDeadlineNanos());
        }
        return deadline;
    }

    private void dispatch(int ready, long nowNanos) throws PosixException {
        int others = 0;
        for (int i = 0; i < ready; i++) {
            others += EpollDescriptorPoller.owns(epoll.data(i)) ? 1 : 0;
        }
        if (others == 0) {
            dispatchLinks(ready);
        } else if (servesClientFirst(others, node.nextDeadlineNanos(), nowNanos)) {
            dispatchOthers(ready);
            dispatchLinks(ready);
        } else {
            dispatchLinks(ready);
            sockets.flush();
            node.onTimers(clock.nanos());
            dispatchOthers(ready);
        }
    }

    /**
     * Returns whether requests are read before the datagrams that are ready with them, so that a message need not wait a
     * rotation for the token that is already here. To the node, those datagrams merely arrive a little later. The token
     * does not wait for several clients. And if a timer is due, the node may have been stalled, and must catch up before it
     * answers anyone.
     */
    static boolean servesClientFirst(int readyClients, long timerDeadlineNanos, long nowNanos) {
        return readyClients == 1 && nowNanos < timerDeadlineNanos;
    }

    private void dispatchLinks(int ready) throws PosixException {
        for (int i = 0; i < ready; i++) {
            long data = epoll.data(i);
            if (!EpollDescriptorPoller.owns(data)) {
                sockets.onReady((int) data, epoll.conditions(i));
            }
        }
    }

    private void dispatchOthers(int ready) {
        for (int i = 0; i < ready; i++) {
            long data = epoll.data(i);
            if (EpollDescriptorPoller.owns(data)) {
                readiness.dispatch(data, epoll.conditions(i));
            }
        }
    }

    @Override
    public void onDatagram(int link, IpAddress source, int port, byte[] buffer, int offset, int length) {
        node.onDatagram(clock.nanos(), link, source, port, buffer, offset, length);
    }

    @Override
    public void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost) {
        node.onSendError(clock.nanos(), link, hostId, kind, kernelMtu, lost);
    }

    @Override
    public void onPeerError(int link, IpAddress destination, IpAddress offender, String text) {
        node.onPeerError(clock.nanos(), link, destination, offender, text);
    }
}
