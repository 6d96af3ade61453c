package org.quorate.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;

/** Serves the OpenAPI description of this service. */
final class OpenApiHandler {
    static final String PATH = "/openapi.json";

    private OpenApiHandler() {}

    static List<Route> routes() {
        byte[] description = description();
        return List.of(
                Route.page(PATH, exchange -> send(exchange, HttpURLConnection.HTTP_OK, description)),
                Route.fallback(Route.ANY_METHOD, PATH, exchange -> {
                    HttpResponses.allowOnlyReading(exchange);
                    send(exchange, HttpURLConnection.HTTP_BAD_METHOD, new byte[0]);
                }));
    }

    private static void send(Exchange exchange, int status, byte[] body) throws IOException {
        HttpResponses.forbidSniffing(exchange);
        HttpResponses.send(exchange, status, "application/json", body);
    }

    private static byte[] description() {
        try (InputStream file = Objects.requireNonNull(OpenApiHandler.class.getResourceAsStream("openapi.json"))) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
