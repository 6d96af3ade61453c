package org.quorate.ipc.libqb;

import org.jspecify.annotations.Nullable;

/**
 * The settings and limits of an IPC server.
 *
 * @param service the socket name, such as {@code cpg}
 * @param transport the transport for all clients
 * @param socketDirectory the directory of the socket file, or {@code null} for an abstract socket
 * @param sharedDirectory the parent of the connections' directories; {@code /dev/shm} for real clients
 * @param maxConnections the maximum number of clients; further ones are refused with EMFILE
 * @param maxBufferBytes the buffer size granted to a client that requests more
 * @param events how far a client may fall behind in reading its events, beyond what its ring holds
 */
public record IpcSettings(
        String service,
        IpcTransportKind transport,
        @Nullable String socketDirectory,
        String sharedDirectory,
        int maxConnections,
        int maxBufferBytes,
        IpcEventQueueLimits events) {
    /** The buffer size that all corosync libraries request. */
    public static final int CLIENT_BUFFER_BYTES = 1024 * 1024;

    /**
     * A size that holds every message of corosync's services except those that carry a group's data. The largest is a cmap
     * notification with two values of 16 KiB.
     */
    public static final int CONTROL_MESSAGE_BYTES = 64 * 1024;

    /** Returns settings with an abstract socket and the default limits. */
    public static IpcSettings of(String service, IpcTransportKind transport) {
        return new IpcSettings(
                service, transport, null, "/dev/shm", 2000, 16 * CLIENT_BUFFER_BYTES, IpcEventQueueLimits.GENEROUS);
    }
}
