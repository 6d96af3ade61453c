package org.quorate.runtime;

import java.util.ArrayList;
import java.util.List;
import org.quorate.engine.Node;
import org.quorate.ipc.libqb.EventLimits;
import org.quorate.ipc.libqb.LagObserver;

/**
 * Keeps the ring from being faster than this node's clients read: the more events wait for them, the less of the ring's window the node
 * leaves to all members. So a client that reads is never so far behind that it must be disconnected, however fast others send. One that has read
 * nothing for {@link EventLimits#READING_NANOS} holds nobody up any more.
 */
public final class ReadingPace implements LoopPart, LagObserver {
    private static final long MEBIBYTE = 1024 * 1024;

    /** From here on the window gets smaller for one client, and is closed: before it is held back itself, so that it can send. */
    private static final long ONE_FROM = MEBIBYTE;

    private static final long ONE_CLOSED = 4 * MEBIBYTE;

    /** The same for all together. A rotation may bring each of them another 3 MiB. */
    private static final long ALL_FROM = 16 * MEBIBYTE;

    private static final long ALL_CLOSED = 48 * MEBIBYTE;

    /** Each change is an input of the node, and a tenth of the window a few packets. */
    private static final int STEP = 10;

    private static final long LOOK_AGAIN_NANOS = 1_000_000;

    /** Some of the node's clients. */
    @FunctionalInterface
    public interface Readers {
        /** Tells of those that have events waiting; may leave out who has less than 1 MiB. */
        void tellLag(long nowNanos, LagObserver observer);
    }

    private final List<Readers> readers;
    private final WindowSetter window;
    private long most;
    private long all;
    private int percent = 100;
    private long nextNanos = Long.MAX_VALUE;

    /** Takes what {@link Node#openWindow} takes. */
    @FunctionalInterface
    interface WindowSetter {
        void openWindow(long nowNanos, int percent);
    }

    /** For clients that are told by these. */
    public ReadingPace(Node node, List<Readers> readers) {
        this(node::openWindow, readers);
    }

    ReadingPace(WindowSetter window, List<Readers> readers) {
        this.window = window;
        this.readers = new ArrayList<>(readers);
    }

    /** These, too; before the node runs. */
    public void follow(Readers more) {
        readers.add(more);
    }

    @Override
    public void onLag(long waitingBytes, long silentNanos) {
        if (silentNanos < EventLimits.READING_NANOS) {
            most = Math.max(most, waitingBytes);
            all += waitingBytes;
        }
    }

    @Override
    public void afterInputs(long nowNanos) {
        most = 0;
        all = 0;
        for (Readers each : readers) {
            each.tellLag(nowNanos, this);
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
