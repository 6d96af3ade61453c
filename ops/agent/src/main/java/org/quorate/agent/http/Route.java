package org.quorate.agent.http;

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

    /** Sends the response. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Handles a request.
         *
         * @param segments the values of the named segments of the path
         */
        void handle(Exchange exchange, Map<String, String> segments) throws IOException;
    }

    /** Returns a route for GET and HEAD of one path. */
    public static Route page(String path, Exchange.Handler handler) {
        return new Route(READ, PathTemplate.exactly(path), false, (exchange, _) -> handler.handle(exchange));
    }

    public static Route fallback(List<String> methods, String path, Exchange.Handler handler) {
        return new Route(methods, PathTemplate.exactly(path), true, (exchange, _) -> handler.handle(exchange));
    }

    /** Returns this route with another handler in front, which answers the requests that it does not pass on. */
    public Route guardedBy(Guard guard) {
        return new Route(methods, path, isFallback, (exchange, segments) -> {
            if (guard.admits(exchange)) {
                handler.handle(exchange, segments);
            }
        });
    }

    /** Decides whether a request is passed on. */
    @FunctionalInterface
    public interface Guard {
        /** Returns true, or sends a refusal. */
        boolean admits(Exchange exchange) throws IOException;
    }

    boolean allows(String method) {
        return methods.isEmpty() || methods.contains(method);
    }
}
