package org.quorate.ipc.libqb;

/** Is notified of clients that have unread events. */
@FunctionalInterface
public interface ClientLagObserver {
    /**
     * Reports one client that has unread events.
     *
     * @param waitingBytes the size of its unread events
     * @param silentNanos the time since it last read an event, or since the first of them was queued
     */
    void onLag(long waitingBytes, long silentNanos);
}
