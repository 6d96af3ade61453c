package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.quorate.base.log.Level;
import org.quorate.ha.watchdog.WatchdogMultiplexer;
import org.quorate.posix.Errno;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixListener;
import org.quorate.posix.local.UnixSocket;

/** Serves the multiplexer's socket, and feeds the device once a second (spec 75 §10.2). One thread uses it. */
final class WatchdogMuxServer implements AutoCloseable {
    private static final long FEED_MILLIS = 1000;
    private static final int BACKLOG = 32;

    private final Path socket;
    private final Path marker;
    private final WatchdogDevice device;
    private final LongSupplier clock;
    private final WatchdogMultiplexer.Listener log;
    private final WatchdogMultiplexer multiplexer;
    private final Epoll epoll;
    private final UnixListener listener;
    private final Map<Integer, UnixSocket> clients = new HashMap<>();
    private final byte[] buffer = new byte[4096];
    private long nextFeed;
    private boolean isActive;

    /**
     * Listens on the socket. The device is armed before that, because a client takes its connection as proof that the
     * node is guarded.
     *
     * @param clock the milliseconds of CLOCK_MONOTONIC
     */
    WatchdogMuxServer(
            Path socket, Path marker, WatchdogDevice device, LongSupplier clock, WatchdogMultiplexer.Listener log)
            throws IOException {
        this.socket = socket;
        this.marker = marker;
        this.device = device;
        this.clock = clock;
        this.log = log;
        multiplexer = new WatchdogMultiplexer(log);
        nextFeed = clock.getAsLong();
        epoll = new Epoll(WatchdogMultiplexer.MAX_CLIENTS + 2);
        Files.deleteIfExists(socket);
        listener = UnixListener.listen(UnixAddress.ofPath(socket.toString()), UnixSocket.Type.STREAM, BACKLOG, false);
        // Whoever can connect can reset the machine.
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        wakeOn(listener.fd());
    }

    /** Makes {@link #await} return whenever this descriptor is readable. */
    void wakeOn(int fd) throws IOException {
        epoll.add(fd, Epoll.IN, fd);
    }

    /** Waits until there is something to {@link #serve}, which is within a second. */
    void await() throws IOException {
        epoll.await(TimeUnit.MILLISECONDS.toNanos(Math.max(0, nextFeed - clock.getAsLong())));
    }

    /** Handles what the clients have sent, and feeds the device if that is due. No client can make this take long. */
    void serve() throws IOException {
        serveClients();
        long now = clock.getAsLong();
        if (now >= nextFeed) {
            nextFeed = now + FEED_MILLIS;
            if (multiplexer.mayFeed(now)) {
                feed();
            }
        }
    }

    private void feed() {
        try {
            device.feed();
        } catch (IOException e) {
            log.log(Level.WARNING, "watchdog update failed: " + e.getMessage());
        }
    }

    private void serveClients() throws IOException {
        for (int i = 0; i <= BACKLOG; i++) {
            UnixSocket client = listener.accept();
            if (client == null) {
                break;
            }
            if (multiplexer.connect(client.fd(), client.peerCredentials().pid(), clock.getAsLong())) {
                clients.put(client.fd(), client);
                wakeOn(client.fd());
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
            multiplexer.receive(client.fd(), buffer, length, clock.getAsLong());
        } else if (length != -Errno.EAGAIN && length != -Errno.EINTR) {
            multiplexer.disconnect(client.fd());
            clients.remove(client.fd());
            epoll.remove(client.fd());
            client.close();
        }
        return length > 0;
    }

    /** A full /run is only reported, because it is no reason to reset the node. */
    private void updateMarker() {
        if (isActive == multiplexer.isActive()) {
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

    /**
     * Takes no more clients, and disarms the device unless one is still connected or has expired.
     *
     * @return whether the device is disarmed
     */
    boolean stop() throws IOException {
        // A client that has connected but was not accepted yet already counts on the watchdog.
        Files.deleteIfExists(socket);
        serveClients();
        if (multiplexer.isActive()) {
            log.log(Level.ERROR, "exit watchdog-mux with active connections");
            return false;
        }
        device.disarm();
        log.log(Level.INFO, "clean exit");
        return true;
    }

    /** Closes the sockets, and leaves the device as it is. */
    @Override
    public void close() {
        clients.values().forEach(UnixSocket::close);
        listener.close();
        epoll.close();
    }
}
