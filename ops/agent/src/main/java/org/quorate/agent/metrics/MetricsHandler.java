package org.quorate.agent.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.management.Refusal;

/** Answers a scrape. It counts events from its first one on, so a process has one handler for all its listeners. */
public final class MetricsHandler implements HttpHandler {
    public static final String PATH = "/metrics";

    private static final String PLAIN = "text/plain; charset=utf-8";

    private final Supplier<NodeFacts> facts;
    private final EventCounters events = new EventCounters();

    /** @param facts asked once for each scrape */
    public MetricsHandler(Supplier<NodeFacts> facts) {
        this.facts = facts;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, HttpURLConnection.HTTP_BAD_METHOD, PLAIN, "metrics are read with GET\n");
                return;
            }
            Format format = Format.accepted(
                    String.join(",", exchange.getRequestHeaders().getOrDefault("Accept", List.of())));
            String text;
            try {
                text = scrape().text(format);
            } catch (RuntimeException e) {
                send(
                        exchange,
                        HttpURLConnection.HTTP_INTERNAL_ERROR,
                        PLAIN,
                        Refusal.of(e).text() + '\n');
                return;
            }
            send(exchange, HttpURLConnection.HTTP_OK, format.contentType(), text);
        }
    }

    Samples scrape() {
        long start = System.nanoTime();
        NodeFacts node = facts.get();
        Samples samples = new Samples();
        HaClusterMetrics.add(node, Duration.ofNanos(System.nanoTime() - start), samples);
        RingMetrics.add(node, samples);
        LinkMetrics.add(node, samples);
        MachineMetrics.add(node, samples);
        events.add(node, samples);
        return samples;
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, isHead ? -1 : body.length);
        if (!isHead) {
            exchange.getResponseBody().write(body);
        }
    }
}
