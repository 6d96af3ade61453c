package org.quorate.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.http.Exchange;
import org.quorate.host.ApiClient;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.RootPasswordChanges;
import org.quorate.management.peer.ApiJson;

/** Handles {@code /access/ticket}. */
final class LoginHandler {
    /** How far a new ticket is dated ahead at most, so that it counts as issued after a change of the password. */
    private static final Duration MOST_AHEAD = Duration.ofSeconds(10);

    private final ManagedHost managedHost;
    private final OperatorConsole log;
    private final ClusterCredentials credentials;
    private final LoginGate gate;
    private final RootAccount account;

    LoginHandler(
            ManagedHost managedHost,
            OperatorConsole log,
            ClusterCredentials credentials,
            LoginGate gate,
            RootAccount account) {
        this.managedHost = managedHost;
        this.log = log;
        this.credentials = credentials;
        this.gate = gate;
        this.account = account;
    }

    JsonNode login(Exchange exchange, Map<String, String> parameters) throws IOException {
        String name = parameters.getOrDefault("username", "");
        String user = name.contains("@") ? name : name + '@' + parameters.getOrDefault("realm", "");
        String password = parameters.getOrDefault("password", "");
        String from = RequestAuthenticator.source(exchange);
        AtomicReference<Grant> granted = new AtomicReference<>();
        gate.pass(
                exchange,
                user,
                () -> user.equals(LoginTickets.ROOT) ? objectionToRoot(password, from, granted::set) : "no such user");
        Grant grant = Objects.requireNonNull(granted.get());
        String ticket = grant.signer.issue(user, grant.issued);
        exchange.markAuthenticated();
        log.print("successful auth for user '" + user + "' from " + from);
        return ApiJson.object()
                .put("username", user)
                .put("ticket", ticket)
                .put(ApiClient.CSRF_HEADER, grant.signer.csrfToken(ticket));
    }

    /** The ticket that root gets. It follows from the same state of /etc/pve as the decision, because that state may change meanwhile. */
    private record Grant(LoginTickets signer, Instant issued) {}

    /**
     * Checks root's password, or a ticket in its place, which renews the login.
     *
     * @param grant receives the ticket to issue if there is no objection
     */
    private @Nullable String objectionToRoot(String password, String from, Consumer<Grant> grant) throws IOException {
        ClusterCredentials.Snapshot cluster = credentials.current();
        if (cluster.objectionToRoot().isPresent()) {
            return cluster.objectionToRoot().get();
        }
        // A script may send its ticket without escaping, and in a form a plus sign means a space.
        LoginTickets.Login login = cluster.tickets()
                .verify(password.replace(' ', '+'))
                .filter(old -> old.user().equals(LoginTickets.ROOT))
                .orElse(null);
        // Without quorum, root's password may have changed elsewhere, so a renewal keeps the old expiry.
        // A refusal would blind a monitor during the outage, and look like an attack in the log.
        grant.accept(new Grant(
                cluster.tickets(), login == null || cluster.isCurrent() ? issueTime(cluster) : login.issued()));
        if (login == null) {
            return account.objectionToPassword(password, from);
        }
        return login.issued().isBefore(renewableFrom(cluster))
                ? "root's password or account has changed since the ticket was issued"
                : account.objectionToUse(from);
    }

    private Instant issueTime(ClusterCredentials.Snapshot cluster) {
        Instant now = managedHost.time().instant();
        Instant renewable = renewableFrom(cluster);
        return renewable.isAfter(now) && renewable.isBefore(now.plus(MOST_AHEAD)) ? renewable : now;
    }

    /** Root must be able to log in on a full disk, so an error only prevents renewals. */
    private Instant renewableFrom(ClusterCredentials.Snapshot cluster) {
        try {
            return Collections.max(
                    List.of(new RootPasswordChanges(managedHost).renewableFromLocally(), cluster.renewableFrom()));
        } catch (IOException e) {
            log.warn("tickets cannot be renewed: " + OperationException.of(e).text());
            return Instant.MAX;
        }
    }
}
