package org.quorate.client.connection;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.client.AccessDeniedException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.libqb.SocketFiles;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/** The daemon of this machine, by the sockets its C libraries use as well. */
public final class LibqbEndpoint implements Endpoint {
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(10);

    private final Duration patience;
    private final @Nullable String directory;
    private final boolean onlyTrusted;

    /** @param patience with a daemon that is just starting */
    public LibqbEndpoint(Duration patience) {
        this(patience, null);
    }

    /**
     * One of several daemons of this machine.
     *
     * @param directory of the daemon's sockets; {@code null} for the machine's own daemon
     */
    public LibqbEndpoint(Duration patience, @Nullable String directory) {
        this(patience, directory, false);
    }

    private LibqbEndpoint(Duration patience, @Nullable String directory, boolean onlyTrusted) {
        this.patience = patience;
        this.directory = directory;
        this.onlyTrusted = onlyTrusted;
    }

    /** The same, but only if the daemon is root's or this user's: while none of root's runs, any user may take the names of its sockets. */
    public LibqbEndpoint trusted() {
        return new LibqbEndpoint(patience, directory, true);
    }

    @Override
    public ServiceConnection connect(Service service) {
        String sockets = directory == null ? SocketFiles.directory() : directory;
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
            throw new ClusterUnavailableException("the daemon with the machine's names belongs to " + owner.get());
        }
        return connected;
    }

    @Override
    public boolean waitsInNativeCode() {
        return true;
    }

    private static RuntimeException failure(Service service, @Nullable String sockets, PosixException cause) {
        return switch (cause.errno()) {
            case Errno.ECONNREFUSED, Errno.ENOENT ->
                new ClusterUnavailableException(
                        "no daemon serves '" + service
                                + (sockets == null
                                        ? "' on this machine: corosync or quorate is not running, or runs in"
                                                + " another network namespace"
                                        : "' in " + sockets),
                        cause);
            case Errno.EACCES, Errno.EPERM ->
                new AccessDeniedException("the daemon does not serve this user: see section uidgid of corosync.conf ("
                        + cause.getMessage() + ")");
            case Errno.EAGAIN ->
                new ClusterUnavailableException(
                        "the daemon is starting and does not serve '" + service + "' yet", cause);
            default ->
                new ClusterUnavailableException(
                        "cannot connect to '" + service + "' of the daemon: " + cause.getMessage(), cause);
        };
    }

    private record LibqbConnection(IpcClient client) implements ServiceConnection {
        @Override
        public int bufferBytes() {
            return client.bufferBytes();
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
        public void abandon() {
            client.abandon();
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
