package org.quorate.engine.recording;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps the most recent inputs in a bounded amount of memory. Inputs are written to an open segment. A full segment is
 * closed, and the oldest segments are discarded to make space.
 *
 * <p>A segment that filled slowly is compressed when it is closed, which takes about 1 ms for 64 KiB. The segments of a
 * busy node are not compressed, because that would cost more than all other work together. Their arrays are reused
 * after they are discarded.
 */
final class RecordingRingBuffer {
    private static final int SEGMENT_BYTES = 64 * 1024;
    private static final int SPARES = 4;

    /** A segment is full when it has less room than this. A datagram fits, so the array need not be copied into a larger one. */
    private static final int LEAST_ROOM_BYTES = 2048;

    /** A segment that fills in less than this time is not compressed, so at most 128 KiB/s are compressed. */
    private static final long QUIET_NANOS = 500_000_000;

    private final long capacity;
    private final ArrayDeque<RecordingSegment> closed = new ArrayDeque<>();
    private final ArrayDeque<byte[]> spares = new ArrayDeque<>();
    private long closedBytes;
    private boolean hasDiscarded;
    /** Segments that start before this input are shared with a snapshot, so their arrays must not be reused. */
    private long sharedBefore;

    private ByteSink open = new ByteSink(new byte[SEGMENT_BYTES]);
    private long firstInput;
    private int inputs;
    private long firstNanos;
    private long lastNanos;

    /**
     * Creates an empty buffer.
     *
     * @param capacity the approximate memory limit, in bytes
     */
    RecordingRingBuffer(long capacity) {
        this(capacity, 0);
    }

    /**
     * Creates an empty buffer.
     *
     * @param firstInput the number of the first input
     */
    RecordingRingBuffer(long capacity, long firstInput) {
        this.firstInput = firstInput;
        this.capacity = Math.max(capacity, 2L * SEGMENT_BYTES);
    }

    /**
     * Starts an input, and returns the buffer for its bytes. The time since the previous input has already been
     * written.
     */
    ByteSink begin(long nanos) {
        if (open.size() > SEGMENT_BYTES - LEAST_ROOM_BYTES) {
            close();
        }
        if (inputs == 0) {
            firstNanos = nanos;
            lastNanos = nanos;
        }
        open.number(nanos - lastNanos);
        lastNanos = nanos;
        inputs++;
        return open;
    }

    private void close() {
        RecordingSegment full = openSegment(open.buffer());
        boolean compress = lastNanos - firstNanos >= QUIET_NANOS;
        byte[] next = null;
        if (compress) {
            next = open.buffer();
            full = full.compressed();
        }
        closed.add(full);
        closedBytes += memory(full);
        while (closedBytes + SEGMENT_BYTES > capacity && !closed.isEmpty()) {
            RecordingSegment oldest = closed.remove();
            closedBytes -= memory(oldest);
            hasDiscarded = true;
            boolean reusable = !oldest.deflated() && oldest.firstInput() >= sharedBefore;
            if (reusable && spares.size() < SPARES) {
                spares.add(oldest.bytes());
            }
        }
        if (next == null) {
            next = spares.isEmpty() ? new byte[SEGMENT_BYTES] : spares.remove();
        }
        open = new ByteSink(next);
        firstInput += inputs;
        inputs = 0;
    }

    private static long memory(RecordingSegment segment) {
        return segment.bytes().length;
    }

    private RecordingSegment openSegment(byte[] bytes) {
        return new RecordingSegment(firstInput, inputs, firstNanos, lastNanos, open.size(), false, bytes, open.size());
    }

    /** Returns whether a segment has been discarded to make space. */
    boolean hasDiscarded() {
        return hasDiscarded;
    }

    /** Returns whether the last segment filled too fast to be compressed. */
    boolean isBusy() {
        return !closed.isEmpty() && !closed.getLast().deflated();
    }

    /** Returns the number of inputs that were ever started. */
    long inputsEver() {
        return firstInput + inputs;
    }

    /** Returns the memory in use, in bytes. */
    long bytes() {
        return closedBytes + open.buffer().length;
    }

    /** Returns the current segments, which later inputs do not affect. It must be called between inputs. */
    List<RecordingSegment> snapshot() {
        List<RecordingSegment> all = new ArrayList<>(closed);
        if (inputs > 0) {
            all.add(openSegment(Arrays.copyOf(open.buffer(), open.size())));
        }
        sharedBefore = firstInput;
        return all;
    }
}
