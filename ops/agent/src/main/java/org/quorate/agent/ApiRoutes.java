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
import org.quorate.agent.acts.Acts;
import org.quorate.agent.http.Responses;
import org.quorate.agent.http.Route;
import org.quorate.diagnosis.gather.FactsAnswer;
import org.quorate.host.ApiClient;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.api.PathTemplate;
import org.quorate.management.host.Machine;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;

/** The routes below {@code /api2/json}, with the checks that precede each and the JSON envelope of their responses (spec 70 §5). */
final class ApiRoutes {
    /** Returns the data of a response, or throws what the envelope reports as an error. */
    @FunctionalInterface
    private interface Endpoint {
        JsonNode answer(HttpExchange exchange, Map<String, String> parameters) throws IOException;
    }

    private final Machine machine;
    private final Operator log;
    private final TicketKey key;
    private final Access access;
    private final Supplier<JsonNode> facts;
    private final Acts acts;
    private final ClusterApi api;
    private final Logins logins;

    ApiRoutes(Machine machine, Operator log, TicketKey key, Access access, Supplier<JsonNode> facts, Acts acts) {
        this.machine = machine;
        this.log = log;
        this.key = key;
        this.access = access;
        this.facts = facts;
        this.acts = acts;
        this.api = new ClusterApi(machine, log);
        this.logins = new Logins(log, key);
    }

    /** The last route matches every request below the prefix. */
    List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        routes.add(route("GET " + FactsAnswer.PATH, PathTemplate::exactly, (exchange, _) -> facts(exchange)));
        routes.add(route(
                "POST /access/ticket",
                PathTemplate::exactly,
                (exchange, parameters) -> logins.login(from(exchange), parameters)));
        for (String name : acts.names()) {
            routes.add(route(
                    "POST " + Acts.PATH + name,
                    PathTemplate::exactly,
                    (exchange, parameters) ->
                            acts.answer(actor(exchange, !name.equals(Acts.MAINTENANCE)), name, parameters)));
        }
        for (String request : api.requests().keySet()) {
            routes.add(route(
                    request,
                    PathTemplate::withOptionalSlash,
                    (exchange, parameters) -> api.invoke(clusterUser(exchange), request, parameters)));
        }
        // An unknown request passes the same checks first, so that a caller without a login does not learn what exists.
        routes.add(fallback(List.of("POST"), Acts.PATH + '*', (exchange, _) -> {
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
            Map<String, String> parameters = Parameters.of(exchange);
            parameters.putAll(segments);
            answer = ApiJson.success(endpoint.answer(exchange, parameters));
        } catch (IOException | RuntimeException e) {
            Refusal refusal = Refusal.of(e);
            if (e instanceof RuntimeException) {
                log.warn(refusal.text());
            }
            status = refusal.kind().httpStatus();
            answer = ApiJson.failure(refusal);
        }
        Responses.forbidCachingAndSniffing(exchange);
        Responses.send(exchange, status, "application/json;charset=UTF-8", ApiJson.MAPPER.writeValueAsBytes(answer));
    }

    private JsonNode facts(HttpExchange exchange) throws Refusal {
        if (!access.mayHaveFacts(exchange)) {
            throw new Refusal(
                    Refusal.Kind.NOT_LOGGED_IN,
                    "No ticket, and " + from(exchange) + " is not the address of a cluster node");
        }
        return facts.get();
    }

    /** Returns the user of a request to the {@link ClusterApi}, which checks that user's permission itself. */
    private String clusterUser(HttpExchange exchange) throws IOException {
        String user = access.user(exchange);
        key.requireAnsweringTree();
        if (!user.equals(ClusterApi.NOBODY)) {
            // A login outlives the mount, and the bare mount point would look like an empty /etc/pve.
            machine.etcPve().requireMount();
        }
        return user;
    }

    /** Admits only root to an action, and returns the user and the address for the log. */
    private String actor(HttpExchange exchange, boolean needsEtcPve) throws IOException {
        String user = access.user(exchange);
        if (!user.equals(Tickets.ROOT)) {
            throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "this action requires a login as " + Tickets.ROOT);
        }
        if (needsEtcPve) {
            key.requireAnsweringTree();
            machine.etcPve().requireMount();
        }
        return user + " from " + from(exchange);
    }

    private static String from(HttpExchange exchange) {
        return exchange.getRemoteAddress().getAddress().getHostAddress();
    }
}
