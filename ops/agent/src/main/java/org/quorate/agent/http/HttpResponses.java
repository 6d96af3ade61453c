package org.quorate.agent.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;

/** Sends responses whose whole body is known. A HEAD request gets only the headers. */
public final class HttpResponses {
    private HttpResponses() {}

    public static void send(HttpExchange exchange, int status, String contentType, byte[] body) throws IOException {
        boolean hasBody = body.length > 0 && !exchange.getRequestMethod().equals("HEAD");
        exchange.getResponseHeaders().set("Content-Type", contentType);
        exchange.sendResponseHeaders(status, hasBody ? body.length : -1);
        if (hasBody) {
            exchange.getResponseBody().write(body);
        }
    }

    /** Sends a line of plain text. */
    public static void line(HttpExchange exchange, int status, String text) throws IOException {
        send(exchange, status, "text/plain; charset=utf-8", (text + '\n').getBytes(UTF_8));
    }

    /** Tells browsers and proxies neither to cache the response nor to guess its type. */
    public static void forbidCachingAndSniffing(HttpExchange exchange) {
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        forbidSniffing(exchange);
    }

    public static void forbidSniffing(HttpExchange exchange) {
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
    }

    /** Sets the header that the status 405 of a page requires. */
    public static void allowOnlyReading(HttpExchange exchange) {
        exchange.getResponseHeaders().set("Allow", String.join(", ", Route.READ));
    }
}
