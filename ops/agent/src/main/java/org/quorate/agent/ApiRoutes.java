package org.quorate.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.function.Supplier;
import org.quorate.agent.acts.Acts;
import org.quorate.diagnosis.gather.FactsAnswer;
import org.quorate.host.ApiClient;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.host.Machine;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;

/** Between HTTP and the requests below {@code /api2/json}: who answers which, and the envelope of the answer (spec 70 §5). */
final class ApiHandler implements HttpHandler {
    private final Machine machine;
    private final Operator log;
    private final TicketKey key;
    private final Access access;
    private final Supplier<JsonNode> facts;
    private final Acts acts;
    private final ClusterApi api;
    private final Logins logins;

    ApiHandler(Machine machine, Operator log, TicketKey key, Access access, Supplier<JsonNode> facts, Acts acts) {
        this.machine = machine;
        this.log = log;
        this.key = key;
        this.access = access;
        this.facts = facts;
        this.acts = acts;
        this.api = new ClusterApi(machine, log);
        this.logins = new Logins(log, key);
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
        String path = exchange.getRequestURI().getPath().substring(ApiClient.PREFIX.length());
        String from = exchange.getRemoteAddress().getAddress().getHostAddress();
        Map<String, String> parameters = Parameters.of(exchange);
        if (method.equals("GET") && path.equals(FactsAnswer.PATH)) {
            if (!access.mayHaveFacts(exchange)) {
                throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "No ticket, and " + from + " is no node's address");
            }
            return facts.get();
        }
        if (method.equals("POST") && path.equals("/access/ticket")) {
            return logins.login(from, parameters);
        }
        String user = access.user(exchange);
        if (method.equals("POST") && path.startsWith(Acts.PATH)) {
            return act(user, from, path.substring(Acts.PATH.length()), parameters);
        }
        key.requireAnsweringTree();
        if (!user.equals(ClusterApi.NOBODY)) {
            // a login outlasts the mount, and the bare directory would pass for a tree with nothing in it
            machine.etcPve().requireMount();
        }
        return api.answer(user, method, path, parameters);
    }

    private JsonNode act(String user, String from, String name, Map<String, String> parameters) throws IOException {
        if (!user.equals(Tickets.ROOT)) {
            throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "an act needs the login of " + Tickets.ROOT);
        }
        if (!name.equals(Acts.MAINTENANCE)) {
            key.requireAnsweringTree();
            machine.etcPve().requireMount();
        }
        return acts.answer(user + " from " + from, name, parameters);
    }
}
