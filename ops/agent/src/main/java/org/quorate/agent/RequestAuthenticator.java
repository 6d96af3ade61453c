package org.quorate.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.Route;
import org.quorate.base.IpAddress;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.management.OperationException;
import org.quorate.management.access.ApiTokens;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.conf.PercentEncoding;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.LoginTickets;

/** Authenticates a request, and decides whether its sender may view the cluster. */
final class RequestAuthenticator {
    private static final Pattern COOKIE = Pattern.compile("(?:^|[;,])\\s?" + ApiClient.COOKIE + "=\"?([^;,\"]*)");
    private static final Pattern TICKET_HEADER = Pattern.compile(ApiClient.COOKIE + "[= ](\\S+)");
    private static final Pattern TOKEN_HEADER =
            Pattern.compile("(?:PVEAPIToken[= ]|Bearer )(?<id>[^\\s=]+)=(?<secret>\\S*)");

    private final ManagedHost managedHost;
    private final ClusterCredentials credentials;
    private final NodeAddresses nodes;
    private final LoginGate gate;
    private final Supplier<ApiSettings> settings;

    RequestAuthenticator(
            ManagedHost managedHost,
            ClusterCredentials credentials,
            NodeAddresses nodes,
            LoginGate gate,
            Supplier<ApiSettings> settings) {
        this.managedHost = managedHost;
        this.credentials = credentials;
        this.nodes = nodes;
        this.gate = gate;
        this.settings = settings;
    }

    /** Returns the address of the sender as libc writes it, without a scope. */
    static String source(Exchange exchange) {
        return IpAddress.ofBytes(exchange.remoteAddress().getAddress()).toString();
    }

    /**
     * Returns the user or the API token, or {@link ClusterApi#NOBODY} if the request has no credentials.
     *
     * @throws OperationException if the credentials are invalid
     */
    String user(Exchange exchange) throws IOException {
        String authorization = PercentEncoding.decode(exchange.header("Authorization"));
        Matcher token = TOKEN_HEADER.matcher(authorization);
        if (token.matches()) {
            return ofToken(exchange, token.group("id"), token.group("secret"));
        }
        Matcher header = TICKET_HEADER.matcher(authorization);
        if (header.matches()) {
            return ofTicket(exchange, header.group(1));
        }
        Matcher cookie = COOKIE.matcher(exchange.header("Cookie"));
        return cookie.find() ? ofTicket(exchange, PercentEncoding.decode(cookie.group(1))) : ClusterApi.NOBODY;
    }

    /** A secret is too long to be guessed, so a valid token need not wait in the queue of the logins. */
    private String ofToken(Exchange exchange, String id, String secret) throws IOException {
        if (!tokens().isValid(id, secret, managedHost.time().instant())) {
            gate.pass(exchange, id, () -> "no such API token, or it has expired");
        }
        exchange.markAuthenticated();
        return id;
    }

    private String ofTicket(Exchange exchange, String ticket) throws OperationException {
        LoginTickets tickets = credentials.current().tickets();
        String user = tickets.user(ticket)
                .orElseThrow(() -> new OperationException(
                        OperationException.Kind.NOT_LOGGED_IN, "permission denied - invalid PVE ticket"));
        if (!Route.READ.contains(exchange.method())
                && !tickets.isCsrfToken(exchange.header(ApiClient.CSRF_HEADER), ticket, user)) {
            throw new OperationException(
                    OperationException.Kind.NOT_LOGGED_IN, "Permission denied - invalid csrf token");
        }
        exchange.markAuthenticated();
        return user;
    }

    /** Returns whether the page is open to everybody, or the sender is root or an auditor. */
    boolean mayRead(ApiSettings.Page page, Exchange exchange) {
        try {
            return !settings.get().needsLogin().contains(page) || mayAudit(user(exchange));
        } catch (IOException unproven) {
            return false;
        }
    }

    private boolean mayAudit(String user) throws IOException {
        if (user.equals(LoginTickets.ROOT) || user.equals(ClusterApi.NOBODY)) {
            return user.equals(LoginTickets.ROOT);
        }
        return tokens().mayAudit(user, managedHost.time().instant());
    }

    boolean mayChangeHa(String user) throws OperationException {
        return !user.equals(ClusterApi.NOBODY)
                && credentials
                        .current()
                        .tokens()
                        .filter(tokens -> tokens.mayChangeHa(user))
                        .isPresent();
    }

    private ApiTokens.Verifier tokens() throws OperationException {
        return credentials.current().tokens().orElseThrow(() -> new OperationException(EtcPve.NOT_MOUNTED));
    }

    /**
     * Returns whether the sender may query this node's facts. Nodes query each other without a login, because a broken cluster may have no
     * key in common.
     */
    boolean mayHaveFacts(Exchange exchange) {
        InetAddress from = exchange.remoteAddress();
        return from.isLoopbackAddress() || nodes.contains(from) || mayRead(ApiSettings.Page.DASHBOARD, exchange);
    }
}
