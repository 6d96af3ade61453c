package org.quorate.agent;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.agent.alerts.linux.AlertService;
import org.quorate.agent.dashboard.DashboardHandler;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;
import org.quorate.agent.http.Router;
import org.quorate.agent.metrics.MetricsHandler;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.diagnosis.transport.FactsResponse;
import org.quorate.host.ApiSettings;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ManagedHost;

/** Assembles the table of routes. The dashboard comes last, because its fallbacks match every path. */
final class RouteTables {
    private RouteTables() {}

    /**
     * The parts of the machine that the routes of the service use.
     *
     * @param failedLogins the log of failed logins
     */
    record Machine(
            ManagedHost host,
            RootAccount root,
            NodeAddresses nodes,
            Supplier<ApiSettings> settings,
            OperatorConsole log,
            Consumer<String> failedLogins) {}

    /** Returns the router of the service. */
    static Router withApi(
            Machine machine,
            ClusterFactsCollector cluster,
            FactsResponse.Source own,
            Supplier<NodeFacts> forMetrics,
            AlertService alerts)
            throws IOException {
        ClusterCredentials credentials = new ClusterCredentials(machine.host);
        LoginGate gate = new LoginGate(machine.host.time(), machine.nodes, machine.failedLogins);
        // A monitor that keeps sending a revoked token must not delay the logins from its machine.
        LoginGate tokenGate = new LoginGate(machine.host.time(), machine.nodes, machine.failedLogins);
        RequestAuthenticator authenticator =
                new RequestAuthenticator(machine.host, credentials, machine.nodes, tokenGate, machine.settings);
        LoginHandler logins = new LoginHandler(machine.host, machine.log, credentials, gate, machine.root);
        ApiRoutes api = new ApiRoutes(machine.host, machine.log, credentials, authenticator, logins, own, alerts);
        return new Router(Stream.concat(api.routes().stream(), pages(authenticator::mayRead, true, cluster, forMetrics))
                .toList());
    }

    /** Returns the router of the {@link ReadOnlyHttpServer}, which has only the metrics, the description of the API and the dashboard. */
    static Router withoutApi(ClusterFactsCollector cluster, Supplier<NodeFacts> own) {
        return new Router(pages((_, _) -> true, false, cluster, own).toList());
    }

    private static Stream<Route> pages(
            BiPredicate<ApiSettings.Page, Exchange> mayRead,
            boolean offersActs,
            ClusterFactsCollector cluster,
            Supplier<NodeFacts> own) {
        DashboardHandler dashboard = new DashboardHandler(
                cluster, exchange -> mayRead.test(ApiSettings.Page.DASHBOARD, exchange), offersActs);
        return Stream.of(
                        guarded(
                                new MetricsHandler(own).routes(),
                                exchange -> mayRead.test(ApiSettings.Page.METRICS, exchange)),
                        guarded(OpenApiHandler.routes(), exchange -> mayRead.test(ApiSettings.Page.OPENAPI, exchange)),
                        dashboard.routes())
                .flatMap(List::stream);
    }

    private static List<Route> guarded(List<Route> routes, Predicate<Exchange> mayRead) {
        Route.Guard guard = exchange -> {
            boolean isAllowed = mayRead.test(exchange);
            if (!isAllowed) {
                HttpResponses.line(
                        exchange, HttpURLConnection.HTTP_UNAUTHORIZED, "this page needs a login or an API token");
            }
            return isAllowed;
        };
        return routes.stream().map(route -> route.guardedBy(guard)).toList();
    }
}
