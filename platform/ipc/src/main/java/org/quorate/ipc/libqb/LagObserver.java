package org.quorate.ipc.libqb;

/** Is told which clients have not read all their events. */
@FunctionalInterface
public interface LagObserver {
    /**
     * One client that has events waiting.
     *
     * @param waitingBytes of its events
     * @param silentNanos since it last read one, or since the first of them waits
     */
    void onLag(long waitingBytes, long silentNanos);
}
