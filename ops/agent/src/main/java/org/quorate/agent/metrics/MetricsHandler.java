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
import org.quorate.agent.http.Visibility;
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

    public List<Route> routes(Visibility.Policy policy) {
        Route refusal = Route.fallback(Route.ANY_METHOD, PATH, exchange -> {
            HttpResponses.forbidCachingAndSniffing(exchange);
            HttpResponses.allowOnlyReading(exchange);
            HttpResponses.line(exchange, HttpURLConnection.HTTP_BAD_METHOD, "metrics are read with GET");
        });
        return List.of(
                Route.page(PATH, exchange -> serve(exchange, policy.of(exchange))),
                refusal.guardedBy(exchange -> HttpResponses.admits(exchange, policy.of(exchange))));
    }

    private void serve(Exchange exchange, Visibility visibility) throws IOException {
        if (!HttpResponses.admits(exchange, visibility)) {
            return;
        }
        HttpResponses.forbidCachingAndSniffing(exchange);
        ScrapeFormat format = ScrapeFormat.accepted(exchange.header("Accept"));
        byte[] text;
        try {
            text = collect(
                    visibility == Visibility.EVERYTHING,
                    samples -> samples.text(format).getBytes(UTF_8));
        } catch (RuntimeException e) {
            HttpResponses.line(
                    exchange,
                    HttpURLConnection.HTTP_INTERNAL_ERROR,
                    OperationException.of(e).text());
            return;
        }
        HttpResponses.send(exchange, HttpURLConnection.HTTP_OK, format.contentType(), text);
    }

    ScrapeSamples scrape() {
        return collect(true, samples -> samples);
    }

    /**
     * One scrape is rendered at a time, so that many at once need no more memory than their results. They wait for the
     * facts together, because each has its own time limit.
     */
    private <T> T collect(boolean showsDetails, Function<ScrapeSamples, T> rendering) {
        long start = System.nanoTime();
        NodeFacts node = facts.get();
        synchronized (this) {
            return rendering.apply(samples(node, showsDetails, Duration.ofNanos(System.nanoTime() - start)));
        }
    }

    private ScrapeSamples samples(NodeFacts node, boolean showsDetails, Duration collection) {
        ScrapeSamples samples = new ScrapeSamples(showsDetails);
        samples.add(PrometheusMetric.QUORATE_EXPORTER_DETAILS_HIDDEN, !showsDetails);
        HaClusterMetrics.add(node, collection, samples);
        RingMetrics.add(node, samples);
        LinkMetrics.add(node, samples);
        MachineMetrics.add(node, samples);
        HaServiceMetrics.add(node, samples);
        events.add(node, samples);
        return samples;
    }
}
