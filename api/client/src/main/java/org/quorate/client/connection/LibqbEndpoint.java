package org.quorate.client.connection;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.client.AccessDeniedException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.libqb.LibqbSocketDirectory;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.PeerCredentials;

/** Connects to this machine's daemon through the libqb sockets that the C libraries also use. */
public final class LibqbEndpoint implements NodeEndpoint {
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(10);

    private final Duration patience;
    private final @Nullable String directory;
    private final boolean onlyTrusted;

    /**
     * Creates an endpoint for the machine's default daemon.
     *
     * @param patience how long to wait for a daemon that is still starting
     */
    public LibqbEndpoint(Duration patience) {
        this(patience, null);
    }

    /**
     * Creates an endpoint for one of several daemons on this machine.
     *
     * @param directory the directory of the daemon's sockets, or {@code null} for the machine's default daemon
     */
    public LibqbEndpoint(Duration patience, @Nullable String directory) {
        this(patience, directory, false);
    }

    private LibqbEndpoint(Duration patience, @Nullable String directory, boolean onlyTrusted) {
        this.patience = patience;
        this.directory = directory;
        this.onlyTrusted = onlyTrusted;
    }

    /**
     * Returns a copy that connects only to a daemon that runs as root or as this user. While root's daemon is not
     * running, any user can bind its socket names.
     */
    public LibqbEndpoint trusted() {
        return new LibqbEndpoint(patience, directory, true);
    }

    @Override
    public ServiceConnection connect(CorosyncService service) {
        String sockets = directory == null ? LibqbSocketDirectory.directory() : directory;
        try {
            return new LibqbConnection(checked(
                    LibqbSockets.connect(service, sockets, IpcSettings.CLIENT_BUFFER_BYTES, patience, SETUP_TIMEOUT)));
        } catch (PosixException e) {
            throw failure(service, sockets, e);
        }
    }

    private IpcClient checked(IpcClient connected) {
        Optional<String> owner = onlyTrusted ? LibqbSockets.untrustedOwner(connected) : Optional.empty();
        if (owner.isPresent()) {
            connected.close();
            throw new ClusterUnavailableException("the daemon listening on corosync's sockets runs as " + owner.get());
        }
        return connected;
    }

    @Override
    public boolean waitsInNativeCode() {
        return true;
    }

    private static RuntimeException failure(CorosyncService service, @Nullable String sockets, PosixException cause) {
        return switch (cause.errno()) {
            case Errno.ECONNREFUSED, Errno.ENOENT ->
                new ClusterUnavailableException(
                        "no daemon provides the service '" + service
                                + (sockets == null
                                        ? "' on this machine: corosync or quorate is not running, or runs in"
                                                + " another network namespace"
                                        : "' in " + sockets),
                        cause);
            case Errno.EACCES, Errno.EPERM ->
                new AccessDeniedException(
                        "the daemon denies access to this user; see the uidgid section of corosync.conf ("
                                + cause.getMessage() + ")");
            case Errno.EAGAIN ->
                new ClusterUnavailableException(
                        "the daemon is still starting; its service '" + service + "' is not available yet", cause);
            default ->
                new ClusterUnavailableException(
                        "cannot connect to the daemon's service '" + service + "': " + cause.getMessage(), cause);
        };
    }

    private record LibqbConnection(IpcClient client) implements ServiceConnection {
        @Override
        public int bufferBytes() {
            return client.bufferBytes();
        }

        @Override
        public int leastBufferBytes() {
            return Math.min(bufferBytes(), IpcSettings.CONTROL_MESSAGE_BYTES);
        }

        @Override
        public int send(byte[] message, int length) {
            return client.send(message, length, IpcClient.MULTICAST);
        }

        @Override
        public int call(byte[] request, int length, byte[] response) {
            return client.call(request, length, response);
        }

        @Override
        public int nextEvent(byte[] buffer) {
            return client.nextEvent(buffer, -1);
        }

        @Override
        public boolean hasEvent() {
            return client.hasEvent();
        }

        @Override
        public int daemonPid() {
            PeerCredentials server = client.server();
            return server == null ? 0 : server.pid();
        }

        @Override
        public void abandon() {
            client.abandon();
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
