package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.quorate.management.OperationException;
import org.quorate.management.peer.ApiJson;

/** Parses the parameters of a request from its query string and its form or JSON body. */
final class HttpRequestParameters {
    private static final int MAX_BODY_BYTES = 256 << 10;

    private HttpRequestParameters() {}

    static Map<String, String> of(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new OperationException(
                    OperationException.Kind.PARAMETER, "the request body is larger than " + MAX_BODY_BYTES + " bytes");
        }
        Map<String, String> parameters =
                form(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), ""));
        if (body.length == 0 || !header(exchange, "Content-Type").startsWith("application/json")) {
            parameters.putAll(form(new String(body, UTF_8)));
        } else if (ApiJson.parse(body) instanceof ObjectNode object) {
            parameters.putAll(ApiJson.texts(object));
        } else {
            throw new OperationException(OperationException.Kind.PARAMETER, "the request body is not a JSON object");
        }
        // Browsers add this parameter to bypass their caches.
        parameters.remove("_dc");
        return parameters;
    }

    private static Map<String, String> form(String text) throws OperationException {
        Map<String, String> parameters = new TreeMap<>();
        for (String pair : text.split("&")) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                parameters.put(decode(parts[0]), parts.length < 2 ? "" : decode(parts[1]));
            }
        }
        return parameters;
    }

    static String decode(String text) throws OperationException {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new OperationException(
                    OperationException.Kind.PARAMETER, "a % is not followed by two hexadecimal digits");
        }
    }

    static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }
}
