package org.quorate.pmxcfs.fuse;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.pmxcfs.files.Attributes;
import org.quorate.posix.Errno;

/**
 * What the kernel has of one node, and how that is called back before a change (docs/internals/architecture.md). The owner of the tree may wait in
 * {@link #recall} for readers, so their requests are answered from here by the thread that reads the device.
 */
final class KernelCopy {
    /** One page is read as a whole, as the original reads any piece; of two, one could be older than the other. */
    private static final int MOST_CACHED_BYTES = 4096;

    /** For so long after a change the kernel keeps nothing: it ignores attributes that cross an invalidation, and reads by older ones. */
    private static final long UNREST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A change waits until readers are done or have had the file open for so long. */
    private static final long READER_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Only a program that has the file mapped can ask for pages again and again. */
    private static final int MOST_PASSES = 16;

    private final long node;
    private final Answers answers;

    /** Null unless the kernel may keep them. */
    private @Nullable Attributes attributes;

    /** What the kernel's pages are filled from; null if it has none. */
    private @Nullable Entry content;

    private final List<Request> waitingFills = new ArrayList<>(0);
    private long fills;
    private int readers;
    private long openedNanos;
    private long changedNanos = System.nanoTime() - UNREST_NANOS;
    private boolean mayHaveOldPages;

    KernelCopy(long node, Answers answers) {
        this.node = node;
        this.answers = answers;
    }

    private boolean isAtRest() {
        return System.nanoTime() - changedNanos >= UNREST_NANOS;
    }

    /** Answers a request for attributes with these, which the kernel may keep unless the node has just changed. */
    synchronized void lend(Request request, Attributes present) {
        attributes = isAtRest() ? present : null;
        answers.attributes(request, node, present, attributes != null);
    }

    /** Answers a request for attributes, if they are lent already. */
    synchronized boolean lendAgain(Request request) {
        if (attributes != null) {
            answers.attributes(request, node, attributes, true);
        }
        return attributes != null;
    }

    /** Counts one more who reads by the kernel's pages, if that is safe now. He gets them while a change waits for him. */
    synchronized boolean admitReader(Entry present) {
        if (attributes == null || attributes.size() > MOST_CACHED_BYTES || mayHaveOldPages) {
            return false;
        }
        fillFrom(present);
        content = present;
        readers++;
        openedNanos = System.nanoTime();
        return true;
    }

    synchronized void readerLeft() {
        if (--readers == 0) {
            notifyAll();
        }
    }

    /** Answers a read for pages; if it cannot, the request waits for {@link #fillFrom}. */
    synchronized boolean fill(Request request) {
        Entry from = content;
        if (from == null) {
            waitingFills.add(request);
            return false;
        }
        fills++;
        answers.data(request, part(from, request));
        return true;
    }

    static byte[] part(Entry entry, Request read) {
        return entry.read(Math.clamp(read.offset(), 0, Integer.MAX_VALUE), read.size());
    }

    /** Answers all that wait: one that still waited in {@link #recall} would hold its page for ever. */
    synchronized void fillFrom(@Nullable Entry present) {
        for (Request request : waitingFills) {
            if (present == null) {
                answers.error(request, Errno.ENOENT);
            } else {
                content = present;
                answers.data(request, part(present, request));
            }
        }
        waitingFills.clear();
    }

    /** When this returns, the kernel has nothing of the node any more. Until then everybody sees what it had. */
    void recall() {
        if (withdrawAttributes()) {
            // From now on read(2) begins by asking for them, and waits for the owner without holding a page.
            answers.dropAttributes(node);
        }
        for (int pass = 1; ; pass++) {
            long before;
            synchronized (this) {
                if (content == null) {
                    return;
                }
                before = fills;
            }
            answers.dropPages(node);
            synchronized (this) {
                if (fills == before || pass == MOST_PASSES) {
                    mayHaveOldPages |= fills != before;
                    content = null;
                }
            }
        }
    }

    private synchronized boolean withdrawAttributes() {
        try {
            long left = openedNanos + READER_NANOS - System.nanoTime();
            while (readers > 0 && left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left = openedNanos + READER_NANOS - System.nanoTime();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        boolean wereLent = attributes != null;
        attributes = null;
        changedNanos = System.nanoTime();
        return wereLent;
    }
}
