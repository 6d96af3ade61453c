package org.quorate.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.agent.acts.DashboardActionHandler;
import org.quorate.agent.alerts.linux.AlertService;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;
import org.quorate.agent.http.Visibility;
import org.quorate.diagnosis.fact.HealthFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.diagnosis.transport.FactsResponse;
import org.quorate.diagnosis.transport.LoadQuery;
import org.quorate.host.ApiClient;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;
import org.quorate.management.api.AccessLevel;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.api.PathTemplate;
import org.quorate.management.api.RequestDeclaration;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.peer.ApiJson;

/** The routes below {@code /api2/json}, with the checks that precede each and the JSON envelope of their responses (spec 70 §5). */
final class ApiRoutes {
    private static final String JSON = "application/json;charset=UTF-8";

    static final RequestDeclaration FACTS = new RequestDeclaration(
            "GET " + FactsResponse.PATH,
            RequestSummary.value(
                    "FactsAnswer",
                    "This node's diagnostic facts; without a login, only those about quorum, members, links and services"),
            AccessLevel.ANYBODY,
            ParameterSchema.NONE);

    static final RequestDeclaration LOAD = new RequestDeclaration(
            "GET " + LoadQuery.PATH,
            RequestSummary.object(
                    "Whether this node is so overloaded that its facts take longer; access is as for the facts"),
            AccessLevel.ANYBODY,
            ParameterSchema.NONE);

    /** Clients of Proxmox VE send further parameters, so this schema is not enforced. */
    private static final RequestDeclaration LOGIN = new RequestDeclaration(
            "POST /access/ticket",
            RequestSummary.value("Login", "Log in for two hours, as root@pam with the password or a valid ticket"),
            AccessLevel.ANYBODY,
            ParameterSchema.NONE
                    .required("username", ParameterFormat.TEXT)
                    .required("password", ParameterFormat.TEXT)
                    .optional("realm", ParameterFormat.TEXT));

    /** Returns the parts of a response body, or throws what the envelope reports as an error. */
    @FunctionalInterface
    private interface Endpoint {
        byte[][] answer(Exchange exchange, Map<String, String> segments) throws IOException;
    }

    /** Returns the data of the response to an authenticated request. */
    @FunctionalInterface
    private interface Operation {
        JsonNode answer(Exchange exchange, String user, Map<String, String> parameters) throws IOException;
    }

    private final ManagedHost managedHost;
    private final OperatorConsole log;
    private final ClusterCredentials credentials;
    private final RequestAuthenticator authenticator;
    private final LoginHandler logins;
    private final FactsResponse facts;
    private final FactsResponse health;
    private final DashboardActionHandler acts;
    private final ClusterApi api;
    private final AlertService alerts;

    ApiRoutes(
            ManagedHost managedHost,
            OperatorConsole log,
            ClusterCredentials credentials,
            RequestAuthenticator authenticator,
            LoginHandler logins,
            FactsResponse.Source own,
            Supplier<NodeFacts> withoutPreflight,
            ClusterFactsCollector cluster,
            AlertService alerts) {
        this.managedHost = managedHost;
        this.log = log;
        this.credentials = credentials;
        this.authenticator = authenticator;
        this.logins = logins;
        this.alerts = alerts;
        this.facts = new FactsResponse(own);
        this.health = new FactsResponse((_, _, _) -> HealthFacts.of(withoutPreflight.get()));
        this.acts = new DashboardActionHandler(
                () -> own.gather(NodeFactsCollector.USUAL_BUDGET, Patience.DEFAULT_LIMIT, false),
                () -> cluster.take(NodeFactsCollector.USUAL_BUDGET),
                log);
        this.api = new ClusterApi(managedHost, log);
    }

    /** Lists the requests of {@link #routes} without touching the machine. */
    static List<RequestDeclaration> declarations() {
        List<RequestDeclaration> all = new ArrayList<>(List.of(FACTS, LOAD, LOGIN, AlertService.REQUEST));
        RequestSummary action = RequestSummary.value("Act", "Plan this action of the dashboard, or perform it");
        new DashboardActionHandler(
                        () -> NodeFacts.unknown("", 0, "not collected"),
                        () -> {
                            throw new IllegalStateException("a list of requests runs no action");
                        },
                        _ -> {})
                .requests()
                .forEach((request, schema) ->
                        all.add(new RequestDeclaration(request, action, AccessLevel.ROOT, schema)));
        all.addAll(new ClusterApi(LinuxManagedHost.INSTANCE, _ -> {}).requests());
        return all;
    }

    /** The last route matches every request below the prefix. */
    List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        routes.add(route(FACTS.request(), PathTemplate::exactly, (exchange, _) -> facts(exchange)));
        routes.add(route(LOAD.request(), PathTemplate::exactly, (exchange, _) -> load(exchange)));
        routes.add(route(
                LOGIN.request(),
                PathTemplate::exactly,
                (exchange, _) -> envelope(logins.login(
                        exchange,
                        HttpRequestParameters.of(exchange, HttpRequestParameters.MAX_ANONYMOUS_BODY_BYTES)))));
        routes.add(route(AlertService.REQUEST.request(), PathTemplate::exactly, (exchange, _) ->
                new byte[][] {alerts.answer(exchange)}));
        for (String name : acts.names()) {
            routes.add(route(
                    "POST " + DashboardActionHandler.PATH + name,
                    PathTemplate::exactly,
                    authenticated((exchange, user, parameters) -> acts.answer(
                            actor(exchange, user, !name.equals(DashboardActionHandler.MAINTENANCE)),
                            name,
                            parameters))));
        }
        for (RequestDeclaration declaration : api.requests()) {
            String request = declaration.request();
            routes.add(route(
                    request,
                    PathTemplate::withOptionalSlash,
                    authenticated((_, user, parameters) -> api.invoke(clusterUser(user), request, parameters))));
        }
        // An unknown request passes the same checks first, so that a caller without a login does not learn what exists.
        routes.add(fallback(List.of("POST"), DashboardActionHandler.PATH + '*', (exchange, user, _) -> {
            String _ = actor(exchange, user, true);
            throw acts.unknown();
        }));
        routes.add(fallback(Route.ANY_METHOD, "/*", (exchange, user, _) -> {
            throw api.unknown(
                    clusterUser(user), exchange.method(), exchange.path().substring(ApiClient.PREFIX.length()));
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

    private Route fallback(List<String> methods, String path, Operation operation) {
        return Route.fallback(
                methods, ApiClient.PREFIX + path, exchange -> respond(exchange, Map.of(), authenticated(operation)));
    }

    /** The sender is authenticated before the body is read, because the limit of its size depends on who sends it. */
    private Endpoint authenticated(Operation operation) {
        return (exchange, segments) -> {
            String user = authenticator.user(exchange);
            Map<String, String> parameters = HttpRequestParameters.of(
                    exchange,
                    user.equals(LoginTickets.ROOT) || JoinToken.isUser(user) || authenticator.mayChangeHa(user)
                            ? HttpRequestParameters.MAX_BODY_BYTES
                            : HttpRequestParameters.MAX_ANONYMOUS_BODY_BYTES);
            parameters.putAll(segments);
            ObjectNode answer = ApiJson.success(operation.answer(exchange, user, parameters));
            if (exchange.method().equals("GET") && readsEtcPve(exchange.path().replaceFirst(ApiClient.PREFIX, ""))) {
                managedHost.pmxcfs().freshness().warning().ifPresent(text -> answer.put("warning", text));
            }
            return new byte[][] {ApiJson.MAPPER.writeValueAsBytes(answer)};
        };
    }

    private static boolean readsEtcPve(String path) {
        return path.matches("/(cluster|nodes|quorate/ha)(/.*)?") && !ClusterApi.isAboutTasks(path);
    }

    private static byte[][] envelope(JsonNode data) throws IOException {
        return new byte[][] {ApiJson.MAPPER.writeValueAsBytes(ApiJson.success(data))};
    }

    private void respond(Exchange exchange, Map<String, String> segments, Endpoint endpoint) throws IOException {
        int status = HttpURLConnection.HTTP_OK;
        byte[][] body;
        try {
            body = endpoint.answer(exchange, segments);
        } catch (IOException | RuntimeException e) {
            OperationException exception = OperationException.of(e);
            if (e instanceof RuntimeException) {
                log.warn(exception.text());
            }
            status = exception.kind().httpStatus();
            // Proxmox's clients show the status line, and not the message in the body.
            exchange.setReason(exception.getMessage());
            body = new byte[][] {ApiJson.MAPPER.writeValueAsBytes(ApiJson.failure(exception))};
        }
        HttpResponses.forbidCachingAndSniffing(exchange);
        HttpResponses.send(exchange, status, JSON, body);
    }

    private Visibility requireAccessToFacts(Exchange exchange) throws IOException {
        Visibility visibility = authenticator.visibilityOfFacts(exchange);
        if (visibility == Visibility.NOTHING) {
            throw new OperationException(
                    OperationException.Kind.NOT_LOGGED_IN,
                    "No ticket, and " + RequestAuthenticator.source(exchange)
                            + " is not the address of a cluster node");
        }
        return visibility;
    }

    private byte[][] load(Exchange exchange) throws IOException {
        Visibility _ = requireAccessToFacts(exchange);
        return envelope(LoadQuery.answer());
    }

    private byte[][] facts(Exchange exchange) throws IOException {
        if (requireAccessToFacts(exchange) == Visibility.HEALTH
                || Boolean.parseBoolean(exchange.header(FactsResponse.HEALTH_HEADER))) {
            exchange.setHeader(FactsResponse.HEALTH_HEADER, "true");
            return health.enveloped("", "", false);
        }
        return facts.enveloped(
                exchange.header(FactsResponse.BUDGET_HEADER),
                exchange.header(FactsResponse.LIMIT_HEADER),
                Boolean.parseBoolean(exchange.header(FactsResponse.ROUTINE_HEADER)));
    }

    /** Returns the user of a request to the {@link ClusterApi}, which checks that user's permission itself. */
    private String clusterUser(String user) throws IOException {
        credentials.requireAnsweringTree();
        if (!user.equals(ClusterApi.NOBODY)) {
            // A login outlives the mount, and the bare mount point would look like an empty /etc/pve.
            managedHost.etcPve().requireMount();
        }
        return user;
    }

    /** Admits only root to an action, and returns the user and the address for the log. */
    private String actor(Exchange exchange, String user, boolean needsEtcPve) throws IOException {
        if (!user.equals(LoginTickets.ROOT)) {
            throw new OperationException(
                    OperationException.Kind.NOT_LOGGED_IN, "this action requires a login as " + LoginTickets.ROOT);
        }
        if (needsEtcPve) {
            credentials.requireAnsweringTree();
            managedHost.etcPve().requireMount();
        }
        return user + " from " + RequestAuthenticator.source(exchange);
    }
}
