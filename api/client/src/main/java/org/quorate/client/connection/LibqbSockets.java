package org.quorate.client.connection;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.process.UnixAccounts;

/** Opens libqb connections, for reconnecting sessions and for the one-shot mode. */
public final class LibqbSockets {
    private static final int ROOT = 0;
    private static final long PAUSE_NANOS = 20_000_000;

    private LibqbSockets() {}

    /**
     * Connects to a service.
     *
     * @param directory the directory of the sockets; {@code null} for abstract names
     * @param patience how long to retry while the daemon is starting
     * @param timeout how long the daemon may take to answer one attempt
     * @throws PosixException with EAGAIN after {@code patience}, ETIMEDOUT after {@code timeout}, or the daemon's reason for a refusal
     */
    public static IpcClient connect(
            CorosyncService service, @Nullable String directory, int bufferBytes, Duration patience, Duration timeout)
            throws PosixException {
        long start = System.nanoTime();
        while (true) {
            try {
                return IpcClient.connect(service.socket(), bufferBytes, directory, timeout);
            } catch (PosixException e) {
                if (e.errno() != Errno.EAGAIN || System.nanoTime() - start > patience.toNanos()) {
                    throw e;
                }
                ClientScheduler.MACHINE.pause(PAUSE_NANOS);
            }
        }
    }

    /**
     * Describes the user that the daemon runs as, if that is neither root nor this user. While no daemon is running,
     * any user can bind its socket names and claim to have quorum.
     */
    public static Optional<String> untrustedOwner(IpcClient client) {
        PeerCredentials server = client.server();
        return server == null || server.uid() == ROOT || server.uid() == UnixAccounts.effectiveUser()
                ? Optional.empty()
                : Optional.of("user " + Integer.toUnsignedString(server.uid())
                        + ", which is neither root nor the current user");
    }
}
