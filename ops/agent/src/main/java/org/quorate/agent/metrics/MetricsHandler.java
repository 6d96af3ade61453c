package org.quorate.agent.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.management.OperationException;

/**
 * Answers Prometheus scrapes. It counts events from its first scrape onwards, so all listeners of a process must share
 * one handler.
 */
public final class MetricsHandler {
    public static final String PATH = "/metrics";

    private final Supplier<NodeFacts> facts;
    private final EventLogCounters events = new EventLogCounters();

    /**
     * Creates a handler.
     *
     * @param facts called once for each scrape
     */
    public MetricsHandler(Supplier<NodeFacts> facts) {
        this.facts = facts;
    }

    public List<Route> routes() {
        return List.of(Route.page(PATH, this::serve), Route.fallback(Route.ANY_METHOD, PATH, exchange -> {
            HttpResponses.forbidCachingAndSniffing(exchange);
            HttpResponses.allowOnlyReading(exchange);
            HttpResponses.line(exchange, HttpURLConnection.HTTP_BAD_METHOD, "metrics are read with GET");
        }));
    }

    private void serve(Exchange exchange) throws IOException {
        HttpResponses.forbidCachingAndSniffing(exchange);
        ScrapeFormat format = ScrapeFormat.accepted(exchange.header("Accept"));
        byte[] text;
        try {
            text = render(format);
        } catch (RuntimeException e) {
            HttpResponses.line(
                    exchange,
                    HttpURLConnection.HTTP_INTERNAL_ERROR,
                    OperationException.of(e).text());
            return;
        }
        HttpResponses.send(exchange, HttpURLConnection.HTTP_OK, format.contentType(), text);
    }

    private byte[] render(ScrapeFormat format) {
        return collect(samples -> samples.text(format).getBytes(UTF_8));
    }

    ScrapeSamples scrape() {
        return collect(samples -> samples);
    }

    /**
     * One scrape is rendered at a time, so that many at once need no more memory than their results. They wait for the
     * facts together, because each has its own time limit.
     */
    private <T> T collect(Function<ScrapeSamples, T> rendering) {
        long start = System.nanoTime();
        NodeFacts node = facts.get();
        synchronized (this) {
            return rendering.apply(samples(node, Duration.ofNanos(System.nanoTime() - start)));
        }
    }

    private ScrapeSamples samples(NodeFacts node, Duration collection) {
        ScrapeSamples samples = new ScrapeSamples();
        HaClusterMetrics.add(node, collection, samples);
        RingMetrics.add(node, samples);
        LinkMetrics.add(node, samples);
        MachineMetrics.add(node, samples);
        HaServiceMetrics.add(node, samples);
        events.add(node, samples);
        return samples;
    }
}
