package org.quorate.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.agent.acts.DashboardActionHandler;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;
import org.quorate.diagnosis.gather.FactsResponse;
import org.quorate.host.ApiClient;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.api.PathTemplate;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.peer.ApiJson;

/** The routes below {@code /api2/json}, with the checks that precede each and the JSON envelope of their responses (spec 70 §5). */
final class ApiRoutes {
    /** Returns the data of a response, or throws what the envelope reports as an error. */
    @FunctionalInterface
    private interface Endpoint {
        JsonNode answer(HttpExchange exchange, Map<String, String> parameters) throws IOException;
    }

    private final ManagedHost managedHost;
    private final OperatorConsole log;
    private final TicketSigningKey key;
    private final RequestAuthenticator requestAuthenticator;
    private final Supplier<JsonNode> facts;
    private final DashboardActionHandler acts;
    private final ClusterApi api;
    private final LoginHandler logins;

    ApiRoutes(
            ManagedHost managedHost,
            OperatorConsole log,
            TicketSigningKey key,
            RequestAuthenticator authenticator,
            Supplier<JsonNode> facts,
            DashboardActionHandler acts) {
        this.managedHost = managedHost;
        this.log = log;
        this.key = key;
        this.requestAuthenticator = authenticator;
        this.facts = facts;
        this.acts = acts;
        this.api = new ClusterApi(managedHost, log);
        this.logins = new LoginHandler(log, key);
    }

    /** The last route matches every request below the prefix. */
    List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        routes.add(route("GET " + FactsResponse.PATH, PathTemplate::exactly, (exchange, _) -> facts(exchange)));
        routes.add(route(
                "POST /access/ticket",
                PathTemplate::exactly,
                (exchange, parameters) -> logins.login(from(exchange), parameters)));
        for (String name : acts.names()) {
            routes.add(route(
                    "POST " + DashboardActionHandler.PATH + name,
                    PathTemplate::exactly,
                    (exchange, parameters) -> acts.answer(
                            actor(exchange, !name.equals(DashboardActionHandler.MAINTENANCE)), name, parameters)));
        }
        for (String request : api.requests().keySet()) {
            routes.add(route(
                    request,
                    PathTemplate::withOptionalSlash,
                    (exchange, parameters) -> api.invoke(clusterUser(exchange), request, parameters)));
        }
        // An unknown request passes the same checks first, so that a caller without a login does not learn what exists.
        routes.add(fallback(List.of("POST"), DashboardActionHandler.PATH + '*', (exchange, _) -> {
            String _ = actor(exchange, true);
            throw acts.unknown();
        }));
        routes.add(fallback(Route.ANY_METHOD, "/*", (exchange, _) -> {
            String path = exchange.getRequestURI().getPath().substring(ApiClient.PREFIX.length());
            throw api.unknown(clusterUser(exchange), exchange.getRequestMethod(), path);
        }));
        return routes;
    }

    /** @param request a method and a path without the prefix */
    private Route route(String request, Function<String, PathTemplate> template, Endpoint endpoint) {
        String[] parts = request.split(" ");
        return new Route(
                List.of(parts[0]),
                template.apply(ApiClient.PREFIX + parts[1]),
                false,
                (exchange, segments) -> respond(exchange, segments, endpoint));
    }

    private Route fallback(List<String> methods, String path, Endpoint endpoint) {
        return Route.fallback(methods, ApiClient.PREFIX + path, exchange -> respond(exchange, Map.of(), endpoint));
    }

    private void respond(HttpExchange exchange, Map<String, String> segments, Endpoint endpoint) throws IOException {
        int status = HttpURLConnection.HTTP_OK;
        JsonNode answer;
        try {
            Map<String, String> parameters = HttpRequestParameters.of(exchange);
            parameters.putAll(segments);
            answer = ApiJson.success(endpoint.answer(exchange, parameters));
        } catch (IOException | RuntimeException e) {
            OperationException exception = OperationException.of(e);
            if (e instanceof RuntimeException) {
                log.warn(exception.text());
            }
            status = exception.kind().httpStatus();
            answer = ApiJson.failure(exception);
        }
        HttpResponses.forbidCachingAndSniffing(exchange);
        HttpResponses.send(
                exchange, status, "application/json;charset=UTF-8", ApiJson.MAPPER.writeValueAsBytes(answer));
    }

    private JsonNode facts(HttpExchange exchange) throws OperationException {
        if (!requestAuthenticator.mayHaveFacts(exchange)) {
            throw new OperationException(
                    OperationException.Kind.NOT_LOGGED_IN,
                    "No ticket, and " + from(exchange) + " is not the address of a cluster node");
        }
        return facts.get();
    }

    /** Returns the user of a request to the {@link ClusterApi}, which checks that user's permission itself. */
    private String clusterUser(HttpExchange exchange) throws IOException {
        String user = requestAuthenticator.user(exchange);
        key.requireAnsweringTree();
        if (!user.equals(ClusterApi.NOBODY)) {
            // A login outlives the mount, and the bare mount point would look like an empty /etc/pve.
            managedHost.etcPve().requireMount();
        }
        return user;
    }

    /** Admits only root to an action, and returns the user and the address for the log. */
    private String actor(HttpExchange exchange, boolean needsEtcPve) throws IOException {
        String user = requestAuthenticator.user(exchange);
        if (!user.equals(LoginTickets.ROOT)) {
            throw new OperationException(
                    OperationException.Kind.NOT_LOGGED_IN, "this action requires a login as " + LoginTickets.ROOT);
        }
        if (needsEtcPve) {
            key.requireAnsweringTree();
            managedHost.etcPve().requireMount();
        }
        return user + " from " + from(exchange);
    }

    private static String from(HttpExchange exchange) {
        return exchange.getRemoteAddress().getAddress().getHostAddress();
    }
}
