package org.quorate.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.HttpsPeer;

/** Between HTTP and {@link ClusterApi}: parameters, ticket and CSRF token, the envelope of the answer (spec 70 §5). */
final class ApiHandler implements HttpHandler {
    private static final int MAX_BODY_BYTES = 256 << 10;
    private static final Pattern COOKIE = Pattern.compile("(?:^|;)\\s?" + HttpsPeer.COOKIE + "=\"?([^;\"]*)");

    private final Operator log;
    private final ClusterApi api;
    private final Logins logins;

    ApiHandler(Operator log) {
        this.log = log;
        this.api = new ClusterApi(log);
        this.logins = new Logins(log);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            int status = HttpURLConnection.HTTP_OK;
            JsonNode answer;
            try {
                answer = ApiJson.success(data(exchange));
            } catch (IOException | RuntimeException e) {
                Refusal refusal = Refusal.of(e);
                if (e instanceof RuntimeException) {
                    log.warn(refusal.text());
                }
                status = refusal.kind().httpStatus();
                answer = ApiJson.failure(refusal);
            }
            byte[] body = ApiJson.MAPPER.writeValueAsBytes(answer);
            exchange.getResponseHeaders().set("Content-Type", "application/json;charset=UTF-8");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            boolean isHead = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(status, isHead ? -1 : body.length);
            if (!isHead) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private JsonNode data(HttpExchange exchange) throws IOException {
        String method = exchange.getRequestMethod();
        String path = exchange.getRequestURI().getPath().substring(HttpsPeer.PREFIX.length());
        Map<String, String> parameters = parameters(exchange);
        if (method.equals("POST") && path.equals("/access/ticket")) {
            return logins.login(exchange.getRemoteAddress().getAddress().getHostAddress(), parameters);
        }
        return api.answer(user(exchange), method, path, parameters);
    }

    private static String user(HttpExchange exchange) throws IOException {
        Matcher cookie = COOKIE.matcher(header(exchange, "Cookie"));
        if (!cookie.find()) {
            return ClusterApi.NOBODY;
        }
        String ticket = decode(cookie.group(1));
        Tickets tickets = Tickets.ofCluster();
        String user = tickets.user(ticket)
                .orElseThrow(() -> new Refusal(Refusal.Kind.NOT_LOGGED_IN, "permission denied - invalid PVE ticket"));
        if (!exchange.getRequestMethod().equals("GET")
                && !Secrets.areEqual(header(exchange, HttpsPeer.CSRF_HEADER), tickets.csrfToken(ticket))) {
            throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "Permission denied - invalid csrf token");
        }
        return user;
    }

    private static Map<String, String> parameters(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new Refusal(Refusal.Kind.PARAMETER, "a request has at most " + MAX_BODY_BYTES + " bytes");
        }
        Map<String, String> parameters =
                form(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), ""));
        if (body.length == 0 || !header(exchange, "Content-Type").startsWith("application/json")) {
            parameters.putAll(form(new String(body, UTF_8)));
        } else if (ApiJson.parse(body) instanceof ObjectNode object) {
            parameters.putAll(ApiJson.texts(object));
        } else {
            throw new Refusal(Refusal.Kind.PARAMETER, "the request is no JSON object");
        }
        // what browsers add to get past their caches
        parameters.remove("_dc");
        return parameters;
    }

    private static Map<String, String> form(String text) throws Refusal {
        Map<String, String> parameters = new TreeMap<>();
        for (String pair : text.split("&")) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                parameters.put(decode(parts[0]), parts.length < 2 ? "" : decode(parts[1]));
            }
        }
        return parameters;
    }

    private static String decode(String text) throws Refusal {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new Refusal(Refusal.Kind.PARAMETER, "a % is not followed by two hexadecimal digits");
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }
}
