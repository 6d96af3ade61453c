package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.ha.watchdog.WatchdogClientTable;
import org.quorate.posix.Errno;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixListener;
import org.quorate.posix.local.UnixSocket;

/** Serves the socket of the daemons that rely on locks, Quorate's or Proxmox's (spec 75 §10.2). One thread uses it. */
final class WatchdogMuxServer implements AutoCloseable {
    private static final int BACKLOG = 32;

    private final Path socket;
    private final Path marker;
    private final Epoll epoll;
    private final LongSupplier clock;
    private final WatchdogClientTable.Listener log;
    private final WatchdogClientTable clientTable;
    private final Map<Integer, UnixSocket> clients = new HashMap<>();
    private final byte[] buffer = new byte[4096];
    private @Nullable UnixListener listener;
    private boolean isActive;

    /**
     * Creates a server that does not listen yet.
     *
     * @param epoll becomes ready whenever there is something to {@link #serve}
     * @param clock the milliseconds of the {@link GuardClock}
     */
    WatchdogMuxServer(Path socket, Path marker, Epoll epoll, LongSupplier clock, WatchdogClientTable.Listener log) {
        this.socket = socket;
        this.marker = marker;
        this.epoll = epoll;
        this.clock = clock;
        this.log = log;
        clientTable = new WatchdogClientTable(log);
    }

    /** Listens on the socket. The device must be armed, because a client takes its connection as proof that the node is guarded. */
    void listen() throws IOException {
        if (listener != null) {
            return;
        }
        Files.deleteIfExists(socket);
        listener = UnixListener.listen(UnixAddress.ofPath(socket.toString()), BACKLOG, false);
        epoll.add(listener.fd(), Epoll.IN, listener.fd());
        // Whoever can connect can reset the machine.
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
    }

    /** Returns whether no client has expired or died. */
    boolean mayFeed() {
        return clientTable.mayFeed(clock.getAsLong());
    }

    /** Returns whether a client is connected, or has expired. */
    boolean isActive() {
        return clientTable.isActive();
    }

    /** Handles what the clients have sent. No client can make this take long. */
    void serve() throws IOException {
        for (int i = 0; i <= BACKLOG && listener != null; i++) {
            UnixSocket client = listener.accept();
            if (client == null) {
                break;
            }
            if (clientTable.connect(client.fd(), client.peerCredentials().pid(), clock.getAsLong())) {
                clients.put(client.fd(), client);
                epoll.add(client.fd(), Epoll.IN, client.fd());
                updateMarker();
            } else {
                client.close();
            }
        }
        for (UnixSocket client : List.copyOf(clients.values())) {
            // The second read sees the end of a connection that has just sent its last byte.
            if (read(client)) {
                read(client);
            }
        }
        updateMarker();
    }

    /** Returns whether the client had sent something. */
    private boolean read(UnixSocket client) throws IOException {
        int length = client.read(buffer, 0, buffer.length);
        if (length > 0) {
            clientTable.receive(client.fd(), buffer, length, clock.getAsLong());
        } else if (length != -Errno.EAGAIN && length != -Errno.EINTR) {
            // An LRM that is killed closes its socket too, but its services run on. The table ends the feeding unless
            // the client's last byte has released the watchdog.
            clientTable.disconnect(client.fd());
            clients.remove(client.fd());
            epoll.remove(client.fd());
            client.close();
        }
        return length > 0;
    }

    /** A full /run is only reported, because it is no reason to reset the node. */
    private void updateMarker() {
        if (isActive == clientTable.isActive()) {
            return;
        }
        isActive = !isActive;
        try {
            if (isActive) {
                Files.createDirectories(marker);
            } else {
                Files.deleteIfExists(marker);
            }
        } catch (IOException e) {
            log.log(Level.NOTICE, "cannot update " + marker + ": " + e);
        }
    }

    /** Takes no more clients, and returns whether none is left. */
    boolean stopListening() throws IOException {
        try (UnixListener open = listener) {
            if (open != null) {
                // A client that has connected but was not accepted yet already counts on the watchdog.
                Files.deleteIfExists(socket);
                serve();
                epoll.remove(open.fd());
            }
        } finally {
            listener = null;
        }
        return !clientTable.isActive();
    }

    @Override
    public void close() {
        clients.values().forEach(UnixSocket::close);
        if (listener != null) {
            listener.close();
        }
    }
}
