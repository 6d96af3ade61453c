package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.agent.http.Exchange;
import org.quorate.management.OperationException;
import org.quorate.management.peer.ApiJson;

/** Parses the parameters of a request from its query string and its form or JSON body. */
final class HttpRequestParameters {
    /** The limit for those who may change the cluster. A join lists the ids of the node's guests. */
    static final int MAX_BODY_BYTES = 256 << 10;

    /** The limit for all others, who need no more than a login form. */
    static final int MAX_ANONYMOUS_BODY_BYTES = 8 << 10;

    static final int MAX_PARAMETERS = 100;

    private HttpRequestParameters() {}

    static Map<String, String> of(Exchange exchange, int maxBodyBytes) throws IOException {
        byte[] body = exchange.body(maxBodyBytes + 1);
        if (body.length > maxBodyBytes) {
            throw invalid("the request body is larger than " + maxBodyBytes + " bytes");
        }
        Map<String, String> parameters = form(exchange.query());
        if (body.length == 0 || !exchange.header("Content-Type").startsWith("application/json")) {
            parameters.putAll(form(new String(body, UTF_8)));
        } else if (ApiJson.parseRequest(body) instanceof ObjectNode object) {
            parameters.putAll(ApiJson.texts(object));
        } else {
            throw invalid("the request body is not a JSON object of at most " + MAX_PARAMETERS + " members");
        }
        // Browsers add this parameter to bypass their caches.
        parameters.remove("_dc");
        requireFew(parameters.size());
        return parameters;
    }

    private static Map<String, String> form(String text) throws OperationException {
        String[] pairs = text.split("&", MAX_PARAMETERS + 1);
        requireFew(pairs.length);
        Map<String, String> parameters = new TreeMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                parameters.put(decode(parts[0]), parts.length < 2 ? "" : decode(parts[1]));
            }
        }
        return parameters;
    }

    private static void requireFew(int count) throws OperationException {
        if (count > MAX_PARAMETERS) {
            throw invalid("the request has more than " + MAX_PARAMETERS + " parameters");
        }
    }

    private static String decode(String text) throws OperationException {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid("a % is not followed by two hexadecimal digits");
        }
    }

    private static OperationException invalid(String message) {
        return new OperationException(OperationException.Kind.PARAMETER, message);
    }
}
