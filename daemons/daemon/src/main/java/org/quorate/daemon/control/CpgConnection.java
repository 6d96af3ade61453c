package org.quorate.daemon.control;

/**
 * The membership of a process in one group. Deliveries go to the {@link CpgListener} that was passed when joining. Only
 * one thread may send.
 */
public interface CpgConnection extends AutoCloseable {
    /**
     * Queues a message, and blocks while the daemon has no space. Call {@link #flush} to send what is still buffered.
     *
     * @param length the size of the message, up to 1 MiB
     */
    void send(byte[] buffer, int offset, int length) throws ClusterAccessException;

    /** Pushes buffered messages to the daemon. */
    void flush() throws ClusterAccessException;

    /**
     * Makes the daemon itself send {@code count} messages as fast as the ring accepts them. Each starts with its
     * number, counted from {@code firstNumber} (u64 little-endian, truncated if {@code size} is below 8). The remaining
     * bytes count upward.
     *
     * @param size the size of each message, from 1 byte to 1 MiB
     */
    void sendLoad(int count, int size, long firstNumber) throws ClusterAccessException;

    /** Leaves the group and ends the connection. */
    @Override
    void close();
}
