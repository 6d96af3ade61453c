package org.quorate.management.api;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.Durability;

/** The requests of the API, each with its parameters and with who may make it. */
final class RequestTable {
    @FunctionalInterface
    interface Handler {
        @Nullable
        Object answer(ValidatedParameters parameters, String user) throws IOException;
    }

    record Route(RequestDeclaration declaration, PathTemplate path, Durability durability, Handler handler) {}

    private final Map<String, Route> routes = new TreeMap<>();

    /** Adds a request, such as {@code GET /nodes/{node}/status}. Any other than a GET succeeds only once it is durable. */
    void add(String request, RequestSummary summary, AccessLevel level, ParameterSchema schema, Handler handler) {
        add(
                request,
                summary,
                level,
                request.startsWith("GET ") ? Durability.NONE : Durability.REQUIRED,
                schema,
                handler);
    }

    void add(
            String request,
            RequestSummary summary,
            AccessLevel level,
            Durability durability,
            ParameterSchema schema,
            Handler handler) {
        RequestDeclaration declaration = new RequestDeclaration(request, summary, level, schema);
        routes.put(
                request,
                new Route(declaration, PathTemplate.withOptionalSlash(declaration.path()), durability, handler));
    }

    /** Adds a GET for auditors. */
    void view(String path, RequestSummary summary, ParameterSchema schema, Handler handler) {
        add("GET " + path, summary, AccessLevel.AUDITOR, schema, handler);
    }

    void view(String path, RequestSummary summary, Handler handler) {
        view(path, summary, ParameterSchema.NONE, handler);
    }

    /** Returns the routes by their requests. */
    Map<String, Route> routes() {
        return Collections.unmodifiableMap(routes);
    }
}
