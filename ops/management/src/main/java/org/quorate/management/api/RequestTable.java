package org.quorate.management.api;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.Durability;

/** The requests of the API, each with its parameters and with who may make it. */
final class RequestTable {
    /** Who may make a request. Root may make every request. */
    enum AccessLevel {
        ROOT,
        /** A user or an API token that may read everything. */
        AUDITOR,
        /** The holder of a join token. */
        INVITED,
        LOGGED_IN,
        /** No login is needed, because the request authenticates itself. */
        ANYBODY
    }

    @FunctionalInterface
    interface Handler {
        @Nullable
        Object answer(ValidatedParameters parameters, String user) throws IOException;
    }

    record Route(
            String method,
            PathTemplate path,
            AccessLevel level,
            Durability durability,
            ParameterSchema schema,
            Handler handler) {}

    private final Map<String, Route> routes = new TreeMap<>();

    /** Adds a request, such as {@code GET /nodes/{node}/status}. Any other than a GET succeeds only once it is durable. */
    void add(String request, AccessLevel level, ParameterSchema schema, Handler handler) {
        add(request, level, request.startsWith("GET ") ? Durability.NONE : Durability.REQUIRED, schema, handler);
    }

    void add(String request, AccessLevel level, Durability durability, ParameterSchema schema, Handler handler) {
        String[] parts = request.split(" ");
        routes.put(
                request,
                new Route(parts[0], PathTemplate.withOptionalSlash(parts[1]), level, durability, schema, handler));
    }

    /** Adds a GET for auditors. */
    void view(String path, ParameterSchema schema, Handler handler) {
        add("GET " + path, AccessLevel.AUDITOR, schema, handler);
    }

    void view(String path, Handler handler) {
        view(path, ParameterSchema.NONE, handler);
    }

    /** Returns the routes by their requests. */
    Map<String, Route> routes() {
        return Collections.unmodifiableMap(routes);
    }
}
