package org.quorate.daemon.control;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The shared budget for the backlog of all clients, so that no number of slow readers can exhaust the daemon's memory.
 */
final class ClientBacklogBudget {
    private final long limit;
    private final AtomicLong left;

    ClientBacklogBudget(long limit) {
        this.limit = limit;
        this.left = new AtomicLong(limit);
    }

    boolean isNone() {
        return left.get() == limit;
    }

    boolean reserve(long bytes) {
        if (left.addAndGet(-bytes) >= 0) {
            return true;
        }
        release(bytes);
        return false;
    }

    void release(long bytes) {
        left.addAndGet(bytes);
    }
}
