package org.quorate.agent;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;
import org.quorate.agent.dashboard.Dashboard;
import org.quorate.agent.metrics.MetricsHandler;
import org.quorate.diagnosis.fact.NodeFacts;

/** What both servers have: the dashboard, the metrics, and the description of the API. */
final class Pages implements HttpHandler {
    private final Dashboard dashboard;
    private final Map<String, HttpHandler> others;

    Pages(Dashboard dashboard, Supplier<NodeFacts> own) {
        this.dashboard = dashboard;
        this.others = Map.of(MetricsHandler.PATH, new MetricsHandler(own), OpenApiHandler.PATH, new OpenApiHandler());
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        others.getOrDefault(exchange.getRequestURI().getPath(), dashboard).handle(exchange);
    }
}
