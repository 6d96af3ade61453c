package org.quorate.ipc.libqb;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;

/**
 * Watches descriptors in an epoll set that is shared with other users. {@link #owns} identifies the results that must
 * be passed to {@link #dispatch}.
 */
public final class EpollDescriptorPoller implements DescriptorPoller {
    /**
     * Marks this class's entries in the epoll data word. The bits below it hold a generation, which distinguishes
     * reuses of a descriptor number.
     */
    private static final long MARK = 1L << 62;

    private static final int GENERATION_SHIFT = 32;
    private static final int GENERATION_MASK = 0x3FFF_FFFF;

    private final Epoll epoll;
    private @Nullable Watcher[] watchers = new Watcher[64];
    private int[] generations = new int[64];

    public EpollDescriptorPoller(Epoll epoll) {
        this.epoll = epoll;
    }

    @Override
    public void add(int fd, int interest, Watcher watcher) throws PosixException {
        if (fd >= watchers.length) {
            int size = Math.max(fd + 1, 2 * watchers.length);
            watchers = Arrays.copyOf(watchers, size);
            generations = Arrays.copyOf(generations, size);
        }
        generations[fd] = (generations[fd] + 1) & GENERATION_MASK;
        epoll.add(fd, interest, data(fd));
        watchers[fd] = watcher;
    }

    @Override
    public void modify(int fd, int interest) throws PosixException {
        epoll.modify(fd, interest, data(fd));
    }

    @Override
    public void remove(int fd) {
        watchers[fd] = null;
        try {
            epoll.remove(fd);
        } catch (PosixException e) {
            throw new IllegalStateException("cannot remove descriptor " + fd + " from the epoll set", e);
        }
    }

    private long data(int fd) {
        return MARK | (long) generations[fd] << GENERATION_SHIFT | fd;
    }

    /** Returns whether the epoll result with this data word belongs to this class. */
    public static boolean owns(long data) {
        return (data & MARK) != 0;
    }

    /** Passes one epoll result to its watcher, if that is still registered. */
    public void dispatch(long data, int conditions) {
        int fd = (int) data;
        Watcher watcher = watchers[fd];
        if (watcher != null && data(fd) == data) {
            watcher.onReady(conditions);
        }
    }
}
