package org.quorate.agent;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.agent.dashboard.DashboardHandler;
import org.quorate.agent.http.Route;
import org.quorate.agent.http.Router;
import org.quorate.agent.metrics.MetricsHandler;
import org.quorate.diagnosis.fact.NodeFacts;

/** Assembles the table of routes. The dashboard comes last, because its fallbacks match every path. */
final class RouteTables {
    private RouteTables() {}

    /** Returns the router of port 8006. */
    static Router withApi(ApiRoutes api, DashboardHandler dashboard, Supplier<NodeFacts> own) {
        return new Router(
                Stream.concat(api.routes().stream(), pages(dashboard, own)).toList());
    }

    /** Returns the router of the {@link ReadOnlyHttpServer}, which has only the metrics, the description of the API and the dashboard. */
    static Router withoutApi(DashboardHandler dashboard, Supplier<NodeFacts> own) {
        return new Router(pages(dashboard, own).toList());
    }

    private static Stream<Route> pages(DashboardHandler dashboard, Supplier<NodeFacts> own) {
        return Stream.of(new MetricsHandler(own).routes(), OpenApiHandler.routes(), dashboard.routes())
                .flatMap(List::stream);
    }
}
