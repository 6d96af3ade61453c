package org.quorate.posix.local;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.PosixException;

/**
 * Reports the state of the service to systemd (sd_notify, spec 50 §21). It does nothing if systemd did not start the
 * process.
 */
public final class SystemdNotify {
    private final @Nullable UnixAddress socket;

    private SystemdNotify(@Nullable UnixAddress socket) {
        this.socket = socket;
    }

    /** Returns a notifier for the socket in the environment variable NOTIFY_SOCKET. */
    public static SystemdNotify fromEnvironment() {
        return to(System.getenv("NOTIFY_SOCKET"));
    }

    /**
     * Returns a notifier for the given socket.
     *
     * @param socket an absolute path, or {@code @} followed by an abstract name; {@code null} or any other value
     *     disables notifications
     */
    public static SystemdNotify to(@Nullable String socket) {
        if (socket == null || socket.length() < 2) {
            return new SystemdNotify(null);
        }
        return switch (socket.charAt(0)) {
            case '/' -> new SystemdNotify(UnixAddress.ofPath(socket));
            case '@' -> new SystemdNotify(UnixAddress.ofAbstract(socket.substring(1)));
            default -> new SystemdNotify(null);
        };
    }

    public boolean isListening() {
        return socket != null;
    }

    public void ready() throws PosixException {
        send("READY=1");
    }

    /**
     * Feeds the unit's watchdog, if it has one, until the process exits.
     *
     * @param watched runs tasks on the thread whose stall should terminate the service; it may drop a task
     * @param onFailure receives the error if a notification cannot be sent
     */
    public void feedWatchdog(Executor watched, Consumer<PosixException> onFailure) {
        String micros = System.getenv("WATCHDOG_USEC");
        if (socket == null || micros == null || !micros.matches("[1-9][0-9]{3,14}")) {
            return;
        }
        Thread.ofPlatform().name("watchdog").daemon().start(() -> {
            while (true) {
                LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(Long.parseLong(micros)) / 4);
                watched.execute(() -> {
                    try {
                        send("WATCHDOG=1");
                    } catch (PosixException e) {
                        onFailure.accept(e);
                    }
                });
            }
        });
    }

    public void stopping() throws PosixException {
        send("STOPPING=1");
    }

    /**
     * Sends a notification.
     *
     * @param assignments {@code VARIABLE=value} lines; see sd_notify(3)
     */
    public void send(String assignments) throws PosixException {
        if (socket == null) {
            return;
        }
        try (UnixDatagramSender datagrams = new UnixDatagramSender(socket)) {
            int errno = datagrams.send(assignments.getBytes(StandardCharsets.UTF_8));
            if (errno != 0) {
                throw new PosixException("notify " + socket, errno);
            }
        }
    }
}
