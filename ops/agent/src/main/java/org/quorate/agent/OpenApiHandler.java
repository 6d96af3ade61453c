package org.quorate.agent;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Objects;

/** Serves the description of this service's requests. */
public final class OpenApiHandler implements HttpHandler {
    public static final String PATH = "/openapi.json";

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            switch (exchange.getRequestMethod()) {
                case "GET" -> {
                    byte[] description = description();
                    exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, description.length);
                    exchange.getResponseBody().write(description);
                }
                case "HEAD" -> exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, -1);
                default -> {
                    exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                    exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_METHOD, -1);
                }
            }
        }
    }

    private static byte[] description() throws IOException {
        try (InputStream file = Objects.requireNonNull(OpenApiHandler.class.getResourceAsStream("openapi.json"))) {
            return file.readAllBytes();
        }
    }
}
