package org.quorate.ha.watchdog;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.base.log.Level;
import org.quorate.ha.HaTimes;

/**
 * Decides whether the watchdog device may be fed, on behalf of several clients (spec 75 §10.2). Once one client has expired or died, the
 * answer is no until the machine is reset. All times are milliseconds of the monotonic clock.
 */
public final class WatchdogClientTable {
    /** The greatest number of clients, as in Proxmox's watchdog-mux. */
    public static final int MAX_CLIENTS = 98;

    private static final long WARNING_AGE = HaTimes.CLIENT_TIMEOUT - 10_000;

    /** Receives the lines of the log, which are Proxmox's. It must not block. */
    public interface Listener {
        /**
         * Logs a line.
         *
         * @param level a warning announces a reset, and an error makes it certain
         */
        void log(Level level, String message);
    }

    private static final class Client {
        final long pid;
        long updatedAt;
        boolean closing;
        boolean warned;

        /** The digits of a stamp that has not arrived completely, or -1 outside a stamp. */
        long stamp = -1;

        Client(long pid, long now) {
            this.pid = pid;
            updatedAt = now;
        }
    }

    private final Listener listener;
    private final Map<Integer, Client> clients = new LinkedHashMap<>();
    private boolean expired;

    public WatchdogClientTable(Listener listener) {
        this.listener = listener;
    }

    /**
     * Begins to watch a client.
     *
     * @param id any number that no other connected client has, such as its file descriptor
     * @return false if there are too many clients; the caller then closes the connection
     */
    public boolean connect(int id, long pid, long now) {
        if (clients.size() >= MAX_CLIENTS) {
            listener.log(Level.NOTICE, "refused client (PID " + pid + "), because " + MAX_CLIENTS + " are connected");
            return false;
        }
        clients.put(id, new Client(pid, now));
        listener.log(Level.INFO, "added new client (PID " + pid + ") to watch");
        return true;
    }

    /** Handles the first {@code length} bytes, which a connected client has sent. */
    public void receive(int id, byte[] bytes, int length, long now) {
        Client client = requireNonNull(clients.get(id));
        // An update that comes too late must not hide the expiry.
        checkAge(client, now);
        for (int i = 0; i < length; i++) {
            byte each = bytes[i];
            client.closing = each == WatchdogProtocol.MAGIC_CLOSE;
            if (each == WatchdogProtocol.STAMP_START) {
                client.stamp = 0;
            } else if (client.stamp >= 0 && each >= '0' && each <= '9') {
                // A stamp in the future counts as now, which also keeps the number from overflowing.
                client.stamp = Math.min(now, client.stamp * 10 + (each - '0'));
            } else {
                client.updatedAt = client.stamp >= 0 && each == WatchdogProtocol.STAMP_END ? client.stamp : now;
                client.stamp = -1;
            }
        }
    }

    /** Handles the end of a connected client's connection. */
    public void disconnect(int id) {
        Client client = requireNonNull(clients.remove(id));
        if (client.closing) {
            listener.log(
                    Level.INFO,
                    "client (PID " + client.pid + ") has disconnected cleanly. Removing it gracefully from the watch");
        } else {
            expired = true;
            listener.log(
                    Level.ERROR, "client (PID " + client.pid + ") did not stop watchdog - disable watchdog updates");
        }
        if (!isActive()) {
            listener.log(Level.INFO, "all watchdog client connections to the multiplexer closed");
        }
    }

    /** Returns whether the device may be fed now. The caller asks once a second, however often clients send. */
    public boolean mayFeed(long now) {
        clients.values().forEach(client -> checkAge(client, now));
        return !expired;
    }

    /** Returns whether a client is connected or has expired. The device must then not be disarmed. */
    public boolean isActive() {
        return expired || !clients.isEmpty();
    }

    private void checkAge(Client client, long now) {
        long age = now - client.updatedAt;
        if (expired) {
            return;
        }
        if (age > HaTimes.CLIENT_TIMEOUT) {
            expired = true;
            listener.log(Level.ERROR, "client (PID " + client.pid + ") watchdog expired - disable watchdog updates");
        } else if (age > WARNING_AGE && !client.warned) {
            client.warned = true;
            listener.log(Level.WARNING, "client (PID " + client.pid + ") watchdog is about to expire");
        } else if (age <= WARNING_AGE && client.warned) {
            client.warned = false;
            listener.log(Level.NOTICE, "client (PID " + client.pid + ") watchdog was updated before expiring");
        }
    }
}
