package org.quorate.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.Route;
import org.quorate.agent.http.Visibility;
import org.quorate.base.IpAddress;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.host.PeerProof;
import org.quorate.management.OperationException;
import org.quorate.management.access.ApiTokens;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.conf.PercentEncoding;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.JoinToken;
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
    private final PeerProofHandler peers;
    private final LoginGate gate;
    private final Supplier<ApiSettings> settings;

    RequestAuthenticator(
            ManagedHost managedHost,
            ClusterCredentials credentials,
            NodeAddresses nodes,
            PeerProofHandler peers,
            LoginGate gate,
            Supplier<ApiSettings> settings) {
        this.managedHost = managedHost;
        this.credentials = credentials;
        this.nodes = nodes;
        this.peers = peers;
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
        Optional<PeerProofHandler.Proven> peer = peers.verify(exchange);
        if (peer.isPresent()) {
            // The holder of the ticket key could sign a ticket of root. The authkey may be known to a daemon that does
            // not run as root.
            return switch (peer.get().kind()) {
                case TICKET_KEY -> LoginTickets.ROOT;
                case JOIN_TOKEN ->
                    JoinToken.usersByKey(managedHost).getOrDefault(peer.get().secret(), ClusterApi.NOBODY);
                case AUTHKEY, ALERTS -> ClusterApi.NOBODY;
            };
        }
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

    /** Returns how much of a page the sender may see. Invalid credentials count as none, so that an expired login still shows the health. */
    Visibility visibility(ApiSettings.Page page, Exchange exchange) {
        ApiSettings now = settings.get();
        boolean isOpen = !now.needsLogin().contains(page);
        if ((isOpen && now.showsDetails()) || isAuditor(exchange)) {
            return Visibility.EVERYTHING;
        }
        return isOpen ? Visibility.HEALTH : Visibility.NOTHING;
    }

    private boolean isAuditor(Exchange exchange) {
        try {
            return mayAudit(user(exchange));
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
     * Returns how much of this node's facts the sender may see. Any user of a node can send from its address, so that earns no more than
     * the health.
     */
    Visibility visibilityOfFacts(Exchange exchange) throws IOException {
        InetAddress from = exchange.remoteAddress();
        if (peers.verify(exchange)
                .filter(peer -> peer.kind() == PeerProof.Kind.AUTHKEY || peer.kind() == PeerProof.Kind.TICKET_KEY)
                .isPresent()) {
            return Visibility.EVERYTHING;
        }
        Visibility visibility = visibility(ApiSettings.Page.DASHBOARD, exchange);
        return visibility == Visibility.NOTHING && (from.isLoopbackAddress() || nodes.contains(from))
                ? Visibility.HEALTH
                : visibility;
    }
}
