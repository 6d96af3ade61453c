package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;

/** Serves the OpenAPI description of this service. */
final class OpenApiHandler {
    static final String PATH = "/openapi.json";

    private OpenApiHandler() {}

    static List<Route> routes() {
        return List.of(
                Route.page(PATH, exchange -> send(exchange, HttpURLConnection.HTTP_OK, Lazy.DOCUMENT)),
                Route.fallback(Route.ANY_METHOD, PATH, exchange -> {
                    HttpResponses.allowOnlyReading(exchange);
                    send(exchange, HttpURLConnection.HTTP_BAD_METHOD, new byte[0]);
                }));
    }

    private static void send(Exchange exchange, int status, byte[] body) throws IOException {
        HttpResponses.forbidSniffing(exchange);
        HttpResponses.send(exchange, status, "application/json", body);
    }

    /** The document is generated at its first request, which most services never get. */
    private static final class Lazy {
        static final byte[] DOCUMENT = OpenApiDocument.generate().toString().getBytes(UTF_8);
    }
}
