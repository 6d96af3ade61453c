package org.quorate.ha.daemons.linux;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.Watchdog;
import org.quorate.ha.watchdog.WatchdogProtocol;
import org.quorate.host.WatchdogAvailability;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixSocket;

/** A client of watchdog-mux, Quorate's or Proxmox's. One thread uses it, and it never blocks. */
public final class SocketWatchdog implements Watchdog {
    private final Path path;
    private @Nullable UnixSocket connection;

    /**
     * Creates a client that is not connected yet.
     *
     * @param path the absolute path of watchdog-mux's socket
     */
    public SocketWatchdog(Path path) {
        this.path = path;
    }

    @Override
    public boolean isAvailable() {
        try {
            return WatchdogAvailability.isServed(path);
        } catch (IOException unknown) {
            return false;
        }
    }

    @Override
    public void open() {
        if (connection != null) {
            return;
        }
        try {
            connection = UnixSocket.connect(UnixAddress.ofPath(path.toString()));
        } catch (PosixException e) {
            throw new HaException(
                    "unable to open watchdog socket - " + e.errnoText() + "; see 'journalctl -u watchdog-mux'", e);
        }
    }

    @Override
    public void update(long sinceMillis) {
        UnixSocket open = connection;
        if (open == null) {
            throw new HaException("the watchdog is not open");
        }
        send(open, WatchdogProtocol.update(sinceMillis));
    }

    @Override
    public void close() {
        try (UnixSocket open = connection) {
            connection = null;
            if (open != null) {
                send(open, WatchdogProtocol.close());
            }
        }
    }

    private static void send(UnixSocket socket, byte[] message) {
        int sent = socket.write(message, 0, message.length);
        if (sent != message.length) {
            throw new HaException(Errno.text(sent < 0 ? -sent : Errno.EAGAIN));
        }
    }
}
