package org.quorate.pmxcfs.fuse;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.pmxcfs.files.Attributes;
import org.quorate.posix.Errno;

/**
 * Tracks the kernel's cached copy of one node, and invalidates it before a change (docs/internals/architecture.md). The
 * owner thread may wait for readers in {@link #invalidate}, so their requests are answered from here by the thread that
 * reads the device.
 */
final class KernelCacheEntry {
    /**
     * The size of the largest file that is cached. One page is read atomically, like any read in pmxcfs; with two
     * pages, one could be older than the other.
     */
    private static final int MOST_CACHED_BYTES = 4096;

    /**
     * The time after a change during which no content is cached, because the kernel ignores attributes that race with an
     * invalidation and reads by older ones. Caching sooner gains little, and lets readers see a truncated file.
     */
    private static final long UNREST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The number of consecutive requests for attributes from one thread, after which the kernel has the present ones. The
     * first may have raced with the invalidation, but the second began after it, and has ended when the third arrives.
     */
    private static final int SETTLING_REQUESTS = 3;

    /** A change waits until the readers are done or have had the file open for this long. */
    private static final long READER_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The limit on invalidation passes. Only a program that has mapped the file can keep requesting pages. */
    private static final int MOST_PASSES = 16;

    private final long node;
    private final FuseReplies fuseReplies;

    /** The attributes that the kernel may cache, or null. */
    private @Nullable Attributes attributes;

    /** The entry from which the kernel's pages are filled; null if it has none. */
    private @Nullable Entry content;

    private final List<FuseRequest> waitingFills = new ArrayList<>(0);
    private long fills;
    private int readers;
    private long openedNanos;
    private long changedNanos = System.nanoTime() - UNREST_NANOS;
    private long setNanos = changedNanos;
    private boolean mayHaveOldPages;

    /** The thread that last requested the attributes, and how often it has done so in a row since the last change. */
    private int caller;

    private int callerRequests;

    KernelCacheEntry(long node, FuseReplies fuseReplies) {
        this.node = node;
        this.fuseReplies = fuseReplies;
    }

    private boolean isAtRest() {
        return System.nanoTime() - changedNanos >= UNREST_NANOS;
    }

    /**
     * Replies to a request for attributes. The kernel may cache them once it has caught up with the last change.
     *
     * @param hasWriters whether the file is open for writing, so that the end of a write may still set the kernel's size
     */
    synchronized void lend(FuseRequest request, Attributes present, boolean hasWriters) {
        callerRequests = caller != 0 && caller == request.caller() ? callerRequests + 1 : 1;
        caller = request.caller();
        boolean isSettled = callerRequests >= SETTLING_REQUESTS
                && !hasWriters
                && readers == 0
                && System.nanoTime() - setNanos >= UNREST_NANOS;
        // What was lent while this request waited for the lock must not be forgotten, or no change would invalidate it.
        if (attributes != null || isSettled || isAtRest()) {
            attributes = present;
        }
        fuseReplies.attributes(request, node, present, attributes != null);
    }

    /** Records a reply to SETATTR, with which the kernel may overwrite newer attributes. */
    synchronized void attributesSet() {
        setNanos = System.nanoTime();
    }

    /** Replies to a request for attributes if they are already cacheable, and returns whether it did. */
    synchronized boolean lendAgain(FuseRequest request) {
        if (attributes != null) {
            fuseReplies.attributes(request, node, attributes, true);
        }
        return attributes != null;
    }

    /**
     * Admits a reader that uses the page cache, if that is safe now. The reader's pages are filled even while a change
     * waits for it.
     */
    synchronized boolean admitReader(Entry present) {
        if (attributes == null || attributes.size() > MOST_CACHED_BYTES || mayHaveOldPages || !isAtRest()) {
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

    /** Replies to a page read. If that is not possible, the request waits for {@link #fillFrom}. */
    synchronized boolean fill(FuseRequest request) {
        Entry from = content;
        if (from == null) {
            waitingFills.add(request);
            return false;
        }
        fills++;
        fuseReplies.data(request, part(from, request));
        return true;
    }

    static byte[] part(Entry entry, FuseRequest read) {
        return entry.read(Math.clamp(read.offset(), 0, Integer.MAX_VALUE), read.size());
    }

    /**
     * Replies to all waiting page reads. A read that still waited during {@link #invalidate} would keep its page locked
     * forever.
     */
    synchronized void fillFrom(@Nullable Entry present) {
        for (FuseRequest request : waitingFills) {
            if (present == null) {
                fuseReplies.error(request, Errno.ENOENT);
            } else {
                content = present;
                fuseReplies.data(request, part(present, request));
            }
        }
        waitingFills.clear();
    }

    /**
     * Invalidates the node. When this returns, the kernel has no cached data of it. Until then all readers see the old
     * data.
     */
    void invalidate() {
        if (withdrawAttributes()) {
            // From now on read(2) first requests the attributes, and waits for the owner thread without holding a page.
            fuseReplies.dropAttributes(node);
        }
        for (int pass = 1; ; pass++) {
            long before;
            synchronized (this) {
                if (content == null) {
                    return;
                }
                before = fills;
            }
            fuseReplies.dropPages(node);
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
        callerRequests = 0;
        changedNanos = System.nanoTime();
        return wereLent;
    }
}
