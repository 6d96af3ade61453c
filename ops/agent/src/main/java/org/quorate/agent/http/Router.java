package org.quorate.agent.http;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Passes each request to the first route of its table that matches the method and the path. */
public final class Router implements Exchange.Handler {
    private final List<Route> table;

    public Router(List<Route> table) {
        this.table = List.copyOf(table);
    }

    /** Lists the requests that are served, such as {@code GET /api2/json/nodes/{node}/tasks/{upid}/log}. Fallbacks are left out. */
    public List<String> requests() {
        return table.stream()
                .filter(route -> !route.isFallback())
                .flatMap(route -> route.methods().stream().map(method -> method + ' ' + route.path()))
                .toList();
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        String path = exchange.path();
        for (Route route : table) {
            Optional<Map<String, String>> segments =
                    route.allows(exchange.method()) ? route.path().match(path) : Optional.empty();
            if (segments.isPresent()) {
                route.handler().handle(exchange, segments.get());
                return;
            }
        }
        exchange.send(HttpURLConnection.HTTP_NOT_FOUND);
    }
}
