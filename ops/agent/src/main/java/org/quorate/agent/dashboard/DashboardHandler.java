package org.quorate.agent.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.quorate.agent.http.Client;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;
import org.quorate.agent.http.Visibility;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.diagnosis.transport.ClusterFactsCollector;

/** Serves the page, its static files, and the event stream at {@code /events} that keeps it up to date. */
public final class DashboardHandler {
    /** The lifetime of a stream, after which the page opens a new one. */
    private static final Duration STREAM = Duration.ofMinutes(2);

    /** The maximum number of viewers of one client. Each needs a connection, and the client must have some left for other requests. */
    static final int MOST_VIEWERS = 32;

    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** No update takes this long unless a node is overloaded. The page gives up a stream that is silent for 13 s. */
    private static final Duration KEEPALIVE = Duration.ofSeconds(8);

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";
    private static final String SCRIPT = "text/javascript; charset=utf-8";
    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("index.html", "text/html; charset=utf-8"),
            Map.entry("dashboard.css", "text/css; charset=utf-8"),
            Map.entry("icon.svg", "image/svg+xml"),
            Map.entry("dashboard.js", SCRIPT),
            Map.entry("dom.js", SCRIPT),
            Map.entry("words.js", SCRIPT),
            Map.entry("panels.js", SCRIPT),
            Map.entry("charts.js", SCRIPT),
            Map.entry("login.js", SCRIPT),
            Map.entry("ha.js", SCRIPT),
            Map.entry("acts.js", SCRIPT));

    /**
     * The sources of the page.
     *
     * @param ofHealth for the viewers who see only the health
     */
    public record Collectors(ClusterFactsCollector ofEverything, ClusterFactsCollector ofHealth) {}

    private final DashboardUpdateFeed everything;
    private final DashboardUpdateFeed health;
    private final Visibility.Policy viewerPolicy;
    private final boolean offersActs;
    private final Map<Client, Integer> viewers = new ConcurrentHashMap<>();

    /**
     * Creates the handler.
     *
     * @param viewerPolicy decides who may see the cluster. The page's static files are public.
     * @param offersActs whether the same server accepts logins and actions
     */
    public DashboardHandler(Collectors collectors, Visibility.Policy viewerPolicy, boolean offersActs) {
        this.everything = new DashboardUpdateFeed(collectors.ofEverything, DashboardViewModel::of, PAUSE);
        this.health = new DashboardUpdateFeed(collectors.ofHealth, DashboardViewModel::ofHealth, PAUSE);
        this.viewerPolicy = viewerPolicy;
        this.offersActs = offersActs;
    }

    /** Returns the routes. The last one matches every request. */
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        routes.add(Route.page("/", file("index.html")));
        new TreeSet<>(TYPES.keySet()).forEach(name -> routes.add(Route.page('/' + name, file(name))));
        routes.add(Route.page("/events", withPolicy(this::admit)));
        routes.add(Route.fallback(
                Route.READ,
                "/*",
                withPolicy(exchange -> HttpResponses.line(
                        exchange, HttpURLConnection.HTTP_NOT_FOUND, "there is no such page; the dashboard is at /"))));
        routes.add(Route.fallback(Route.ANY_METHOD, "/*", withPolicy(exchange -> {
            HttpResponses.allowOnlyReading(exchange);
            HttpResponses.line(exchange, HttpURLConnection.HTTP_BAD_METHOD, "this page supports only GET and HEAD");
        })));
        return routes;
    }

    private static Exchange.Handler file(String name) {
        String type = Objects.requireNonNull(TYPES.get(name), name);
        return withPolicy(exchange -> {
            try (InputStream file = Objects.requireNonNull(DashboardHandler.class.getResourceAsStream(name), name)) {
                HttpResponses.send(exchange, HttpURLConnection.HTTP_OK, type, file.readAllBytes());
            }
        });
    }

    private static Exchange.Handler withPolicy(Exchange.Handler handler) {
        return exchange -> {
            exchange.setHeader("Content-Security-Policy", POLICY);
            exchange.setHeader("Referrer-Policy", "no-referrer");
            HttpResponses.forbidCachingAndSniffing(exchange);
            handler.handle(exchange);
        };
    }

    private void admit(Exchange exchange) throws IOException {
        exchange.setHeader("Quorate-Acts", offersActs ? "yes" : "no");
        Visibility visibility = viewerPolicy.of(exchange);
        if (visibility == Visibility.NOTHING) {
            HttpResponses.line(
                    exchange, HttpURLConnection.HTTP_UNAUTHORIZED, "this node shows the cluster only after a login");
        } else if (exchange.method().equals("HEAD")) {
            HttpResponses.send(exchange, HttpURLConnection.HTTP_OK, "text/event-stream", new byte[0]);
        } else {
            seat(exchange, visibility == Visibility.EVERYTHING ? everything : health);
        }
    }

    private void seat(Exchange exchange, DashboardUpdateFeed feed) throws IOException {
        Client client = Client.of(exchange.remoteAddress(), _ -> false);
        try {
            if (viewers.merge(client, 1, Integer::sum) > MOST_VIEWERS) {
                HttpResponses.line(
                        exchange,
                        HttpURLConnection.HTTP_UNAVAILABLE,
                        "your address has reached its limit of " + MOST_VIEWERS + " viewers");
            } else {
                stream(exchange, feed);
            }
        } finally {
            viewers.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Streams updates to one viewer. If the viewer disconnects, a write fails and ends the stream. */
    private static void stream(Exchange exchange, DashboardUpdateFeed feed) throws IOException {
        exchange.setHeader("Content-Type", "text/event-stream");
        exchange.stream(new byte[0]);
        long start = System.nanoTime();
        long seen = 0;
        while (System.nanoTime() - start < STREAM.toNanos()) {
            DashboardUpdateFeed.Update update = awaitUpdate(exchange, feed, seen);
            seen = update.number();
            exchange.stream("data: ".getBytes(UTF_8));
            exchange.stream(update.json());
            exchange.stream("\n\n".getBytes(UTF_8));
        }
    }

    private static DashboardUpdateFeed.Update awaitUpdate(Exchange exchange, DashboardUpdateFeed feed, long seen)
            throws IOException {
        Future<DashboardUpdateFeed.Update> update = ProbeDeadline.begin("update", () -> feed.after(seen));
        ProbeDeadline end = ProbeDeadline.fixed(STREAM);
        try {
            while (!end.isOver()) {
                try {
                    return ProbeDeadline.fixed(KEEPALIVE).await(update);
                } catch (ProbeDeadline.DeadlineExceededException notYet) {
                    exchange.stream(": waiting\n\n".getBytes(UTF_8));
                }
            }
            throw end.exceeded();
        } finally {
            // The thread of a viewer that has left must not stay in the queue.
            update.cancel(true);
        }
    }
}
