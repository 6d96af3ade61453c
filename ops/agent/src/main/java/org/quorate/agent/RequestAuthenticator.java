package org.quorate.agent;

import com.sun.net.httpserver.HttpExchange;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.host.ApiClient;
import org.quorate.management.OperationException;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.Secrets;
import org.quorate.management.linux.LinuxNetwork;

/** Authenticates a request, and decides whether its sender may view the cluster. */
final class RequestAuthenticator {
    private static final Pattern COOKIE = Pattern.compile("(?:^|;)\\s?" + ApiClient.COOKIE + "=\"?([^;\"]*)");

    private final TicketSigningKey key;
    private final NodeAddresses nodes;
    private final Path loginDemand;

    /**
     * Creates an authenticator.
     *
     * @param loginDemand a file whose existence makes viewing require a login
     */
    RequestAuthenticator(TicketSigningKey key, NodeAddresses nodes, Path loginDemand) {
        this.key = key;
        this.nodes = nodes;
        this.loginDemand = loginDemand;
    }

    /** Returns the user, as proven by the ticket and, for a request that changes something, the CSRF token. */
    String user(HttpExchange exchange) throws OperationException {
        Matcher cookie = COOKIE.matcher(HttpRequestParameters.header(exchange, "Cookie"));
        if (!cookie.find()) {
            return ClusterApi.NOBODY;
        }
        String ticket = HttpRequestParameters.decode(cookie.group(1));
        LoginTickets tickets = key.tickets();
        String user = tickets.user(ticket)
                .orElseThrow(() -> new OperationException(
                        OperationException.Kind.NOT_LOGGED_IN, "permission denied - invalid PVE ticket"));
        if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())
                && !Secrets.areEqual(
                        HttpRequestParameters.header(exchange, ApiClient.CSRF_HEADER), tickets.csrfToken(ticket))) {
            throw new OperationException(
                    OperationException.Kind.NOT_LOGGED_IN, "Permission denied - invalid csrf token");
        }
        return user;
    }

    boolean mayLook(HttpExchange exchange) {
        try {
            // This is not !exists: if it cannot be determined whether the file exists, a login is required.
            return Files.notExists(loginDemand, LinkOption.NOFOLLOW_LINKS)
                    || user(exchange).equals(LoginTickets.ROOT);
        } catch (OperationException unproven) {
            return false;
        }
    }

    /**
     * Returns whether the sender may query this node's facts. Nodes query each other without a login, because a broken
     * cluster may have no key in common.
     */
    boolean mayHaveFacts(HttpExchange exchange) {
        InetAddress from = exchange.getRemoteAddress().getAddress();
        return from.isLoopbackAddress()
                || nodes.all().stream().map(LinuxNetwork::inet).anyMatch(from::equals)
                || mayLook(exchange);
    }
}
