package org.quorate.agent.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;

/** Sends responses whose whole body is known. A HEAD request gets only the headers. */
public final class HttpResponses {
    private HttpResponses() {}

    public static void send(Exchange exchange, int status, String contentType, byte[]... body) throws IOException {
        exchange.setHeader("Content-Type", contentType);
        exchange.send(status, body);
    }

    /** Sends a line of plain text. */
    public static void line(Exchange exchange, int status, String text) throws IOException {
        send(exchange, status, "text/plain; charset=utf-8", (text + '\n').getBytes(UTF_8));
    }

    /** Returns whether the sender may see anything of a page, and otherwise sends the refusal. */
    public static boolean admits(Exchange exchange, Visibility visibility) throws IOException {
        if (visibility == Visibility.NOTHING) {
            line(exchange, HttpURLConnection.HTTP_UNAUTHORIZED, "this page needs a login or an API token");
        }
        return visibility != Visibility.NOTHING;
    }

    /** Tells browsers and proxies neither to cache the response nor to guess its type. */
    public static void forbidCachingAndSniffing(Exchange exchange) {
        exchange.setHeader("Cache-Control", "no-store");
        forbidSniffing(exchange);
    }

    public static void forbidSniffing(Exchange exchange) {
        exchange.setHeader("X-Content-Type-Options", "nosniff");
    }

    /** Sets the header that the status 405 of a page requires. */
    public static void allowOnlyReading(Exchange exchange) {
        exchange.setHeader("Allow", String.join(", ", Route.READ));
    }
}
