package org.quorate.pmxcfs.rrd;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The samples that have not been written yet, oldest first. When it is full, the oldest make room. It is thread-safe. */
final class SampleBacklog {
    /** This holds about 110,000 samples, which 1500 series produce in 12 minutes. */
    static final int MAX_BYTES = 32 << 20;

    /** The heap that a sample needs besides its characters. */
    private static final int OVERHEAD_BYTES = 128;

    record Entry(String name, String text) {
        int bytes() {
            return OVERHEAD_BYTES + name.length() + text.length();
        }
    }

    private final Deque<Entry> entries = new ArrayDeque<>();
    private long bytes;
    private boolean isDropping;
    private boolean isClosed;

    /** Adds a sample, and returns whether that is the first to displace another since the backlog was last empty. */
    synchronized boolean add(Entry entry) {
        boolean wasDropping = isDropping && !entries.isEmpty();
        isDropping = wasDropping;
        entries.add(entry);
        bytes += entry.bytes();
        while (bytes > MAX_BYTES) {
            bytes -= entries.remove().bytes();
            isDropping = true;
        }
        notifyAll();
        return isDropping && !wasDropping;
    }

    /** Waits for a sample. It returns null when the backlog is closed and empty. */
    synchronized @Nullable Entry take() throws InterruptedException {
        while (entries.isEmpty() && !isClosed) {
            wait();
        }
        Entry next = entries.poll();
        bytes -= next == null ? 0 : next.bytes();
        return next;
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
