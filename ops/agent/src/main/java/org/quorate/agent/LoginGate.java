package org.quorate.agent;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.http.Client;
import org.quorate.agent.http.Exchange;
import org.quorate.base.log.Level;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.spi.HostClock;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.Syslog;

/** Slows down the guessing of passwords and tokens, and logs each failure. */
final class LoginGate {
    private static final int MAX_LOGGED_NAME = 80;

    /** Checks a credential. */
    @FunctionalInterface
    interface Check {
        /** Returns the reason for a refusal, or {@code null}. */
        @Nullable
        String objection() throws IOException;
    }

    private final LoginQueue queue;
    private final NodeAddresses nodes;
    private final Consumer<String> failures;

    LoginGate(HostClock clock, NodeAddresses nodes, Consumer<String> failures) {
        this.queue = new LoginQueue(clock);
        this.nodes = nodes;
        this.failures = failures;
    }

    /**
     * Returns a log that writes under the name pvedaemon, because the filters of fail2ban and CrowdSec for Proxmox VE look for that name.
     *
     * @param otherwise gets the lines that the system log does not take
     */
    static Consumer<String> systemLog(OperatorConsole otherwise) throws PosixException {
        Syslog syslog = new Syslog("pvedaemon");
        return line -> {
            synchronized (syslog) {
                long lost = syslog.lostLines();
                syslog.send(Syslog.DAEMON, Level.ERROR, LocalDateTime.now(ZoneId.systemDefault()), line);
                if (syslog.lostLines() > lost) {
                    otherwise.warn(line);
                }
            }
        };
    }

    /** Runs the check when it is the client's turn, and throws after the penalty if it fails. */
    void pass(Exchange exchange, String user, Check check) throws IOException {
        exchange.setQueued(true);
        boolean isRight =
                queue.attempt(Client.of(exchange.remoteAddress(), nodes::contains), exchange::isAbandoned, () -> {
                    exchange.setQueued(false);
                    String objection = check.objection();
                    if (objection != null) {
                        // Programs parse this line, so the user name must not be able to inject an address.
                        failures.accept(
                                "authentication failure; rhost=" + RequestAuthenticator.source(exchange) + " user="
                                        + user.substring(0, Math.min(user.length(), MAX_LOGGED_NAME))
                                                .replaceAll("[^\\w@.!-]", "?")
                                        + " msg=" + objection);
                    }
                    return objection == null;
                });
        if (!isRight) {
            throw new OperationException(OperationException.Kind.NOT_LOGGED_IN, "authentication failure");
        }
    }
}
