package org.quorate.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.host.ApiClient;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.Secrets;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.posix.process.Pam;

/**
 * Handles {@code /access/ticket}. Each address may make one attempt at a time, and a failed attempt takes 3 s, which
 * limits guessing to 20 passwords a minute.
 */
final class LoginHandler {
    private static final Duration PENALTY = Duration.ofSeconds(3);
    /**
     * The maximum number of concurrent attempts from all addresses. It is below the number of threads, so that password
     * guessing cannot lock out users who have a ticket.
     */
    private static final int MOST_AT_ONCE = 8;

    private final Set<String> trying = new HashSet<>();
    private final OperatorConsole log;
    private final TicketSigningKey key;

    LoginHandler(OperatorConsole log, TicketSigningKey key) {
        this.log = log;
        this.key = key;
    }

    JsonNode login(String from, Map<String, String> parameters) throws IOException {
        String name = parameters.getOrDefault("username", "");
        String user = name.contains("@") ? name : name + '@' + parameters.getOrDefault("realm", "");
        LoginTickets tickets = key.tickets();
        begin(from);
        try {
            long start = System.nanoTime();
            String objection = objection(user, parameters.getOrDefault("password", ""), from, tickets);
            if (objection != null) {
                // fail2ban parses this line, so the user name must not be able to inject an address.
                log.warn("authentication failure; rhost=" + from + " user="
                        + user.substring(0, Math.min(user.length(), 80)).replaceAll("[^\\w@.-]", "?") + " msg="
                        + objection);
                LinuxManagedHost.INSTANCE.time().pause(PENALTY.minusNanos(System.nanoTime() - start));
                throw new OperationException(OperationException.Kind.NOT_LOGGED_IN, "authentication failure");
            }
        } finally {
            end(from);
        }
        log.print("successful auth for user '" + user + "' from " + from);
        String ticket = tickets.issue(user);
        return ApiJson.object()
                .put("username", user)
                .put("ticket", ticket)
                .put(ApiClient.CSRF_HEADER, tickets.csrfToken(ticket));
    }

    private @Nullable String objection(String user, String password, String from, LoginTickets tickets)
            throws IOException {
        if (user.equals(LoginTickets.ROOT)) {
            // A valid ticket in place of the password renews the login.
            return tickets.user(password).equals(Optional.of(user))
                    ? null
                    : Pam.objection("quorate", "root", password, from);
        }
        key.requireAnsweringTree();
        return Secrets.areEqual(user, JoinToken.userOf(password)) && JoinToken.isOpen(LinuxManagedHost.INSTANCE, user)
                ? null
                : "no such user or invitation";
    }

    private synchronized void begin(String from) throws OperationException {
        if (trying.size() >= MOST_AT_ONCE || !trying.add(from)) {
            throw new OperationException(OperationException.Kind.BUSY, "too many logins at once; try again");
        }
    }

    private synchronized void end(String from) {
        trying.remove(from);
    }
}
