package org.quorate.runtime;

import java.util.Arrays;
import java.util.List;
import org.quorate.engine.Node;
import org.quorate.ipc.libqb.ClientLagObserver;
import org.quorate.ipc.libqb.IpcEventQueueLimits;

/**
 * Applies backpressure so that the ring is not faster than this node's clients can read. The more events are queued for
 * them, the smaller the share of the ring's window that the node leaves to all members. A client that keeps reading
 * therefore never falls so far behind that it must be disconnected, however fast others send. A client that has read
 * nothing for {@link IpcEventQueueLimits#READING_NANOS} no longer slows anyone down.
 */
public final class SlowClientBackpressure implements EventLoopHook, ClientLagObserver {
    private static final long MEBIBYTE = 1024 * 1024;

    /**
     * The backlogs of a single client at which the window starts to shrink and at which it is closed. Both are below
     * the point at which the client itself is throttled, so that it can still send.
     */
    private static final long ONE_FROM = MEBIBYTE;

    private static final long ONE_CLOSED = 4 * MEBIBYTE;

    /** The same thresholds for all clients together. One rotation may add another 3 MiB for each client. */
    private static final long ALL_FROM = 16 * MEBIBYTE;

    private static final long ALL_CLOSED = 48 * MEBIBYTE;

    /**
     * The granularity of the window, in percent. Each change is an input of the node, and a tenth of the window is only
     * a few packets.
     */
    private static final int STEP = 10;

    private static final long LOOK_AGAIN_NANOS = 1_000_000;

    /** A set of the node's clients. */
    @FunctionalInterface
    public interface BacklogSource {
        /** Reports the clients that have queued events. It may omit clients with less than 1 MiB. */
        void reportLag(long nowNanos, ClientLagObserver observer);
    }

    private BacklogSource[] readers;
    private final WindowSetter window;
    private long most;
    private long all;
    private int percent = 100;
    private long nextNanos = Long.MAX_VALUE;

    /** Receives the arguments of {@link Node#openWindow}. */
    @FunctionalInterface
    interface WindowSetter {
        void openWindow(long nowNanos, int percent);
    }

    /** Creates a throttle that watches these sets of clients. */
    public SlowClientBackpressure(Node node, List<BacklogSource> readers) {
        this(node::openWindow, readers);
    }

    SlowClientBackpressure(WindowSetter window, List<BacklogSource> readers) {
        this.window = window;
        this.readers = readers.toArray(BacklogSource[]::new);
    }

    /** Adds another set of clients to watch. It must be called before the node runs. */
    public void follow(BacklogSource more) {
        readers = Arrays.copyOf(readers, readers.length + 1);
        readers[readers.length - 1] = more;
    }

    @Override
    public void onLag(long waitingBytes, long silentNanos) {
        if (silentNanos < IpcEventQueueLimits.READING_NANOS) {
            most = Math.max(most, waitingBytes);
            all += waitingBytes;
        }
    }

    @Override
    public void afterInputs(long nowNanos) {
        most = 0;
        all = 0;
        for (BacklogSource each : readers) {
            each.reportLag(nowNanos, this);
        }
        int now = Math.min(open(most, ONE_FROM, ONE_CLOSED), open(all, ALL_FROM, ALL_CLOSED));
        if (now != percent) {
            percent = now;
            window.openWindow(nowNanos, now);
        }
        nextNanos = now == 100 ? Long.MAX_VALUE : nowNanos + LOOK_AGAIN_NANOS;
    }

    private static int open(long bytes, long from, long closed) {
        if (bytes <= from) {
            return 100;
        }
        return bytes >= closed ? 0 : STEP * (int) Math.ceilDiv(100 / STEP * (closed - bytes), closed - from);
    }

    @Override
    public long nextDeadlineNanos() {
        return nextNanos;
    }
}
