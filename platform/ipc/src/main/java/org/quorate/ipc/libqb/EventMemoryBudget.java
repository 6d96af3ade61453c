package org.quorate.ipc.libqb;

/**
 * The memory budget for queued events, which all clients of a process share. It bounds the memory regardless of how the
 * clients behave.
 */
public final class EventMemoryBudget {
    private final long limitBytes;
    private long usedBytes;

    public EventMemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    boolean reserve(long bytes) {
        if (bytes > limitBytes - usedBytes) {
            return false;
        }
        usedBytes += bytes;
        return true;
    }

    void release(long bytes) {
        usedBytes -= bytes;
    }

    /** Returns the number of bytes that queued events currently occupy. */
    public long usedBytes() {
        return usedBytes;
    }
}
