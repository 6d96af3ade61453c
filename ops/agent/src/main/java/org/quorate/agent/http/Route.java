package org.quorate.agent.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.quorate.management.api.PathTemplate;

/**
 * A row of the {@link Router}'s table.
 *
 * @param methods an empty list matches every method
 * @param isFallback whether the route only refuses the requests that no earlier route has matched
 */
public record Route(List<String> methods, PathTemplate path, boolean isFallback, Handler handler) {
    /** The methods that only read. */
    public static final List<String> READ = List.of("GET", "HEAD");

    public static final List<String> ANY_METHOD = List.of();

    /** Sends the response. The router closes the exchange afterwards. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Handles a request.
         *
         * @param segments the values of the named segments of the path
         */
        void handle(HttpExchange exchange, Map<String, String> segments) throws IOException;
    }

    /** Returns a route for GET and HEAD of one path. */
    public static Route page(String path, HttpHandler handler) {
        return new Route(READ, PathTemplate.exactly(path), false, (exchange, _) -> handler.handle(exchange));
    }

    public static Route fallback(List<String> methods, String path, HttpHandler handler) {
        return new Route(methods, PathTemplate.exactly(path), true, (exchange, _) -> handler.handle(exchange));
    }

    boolean allows(String method) {
        return methods.isEmpty() || methods.contains(method);
    }
}
