package org.quorate.diagnosis.transport;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.ProbeClock;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.host.ApiClient;

/**
 * Asks a node whose facts are overdue whether it is overloaded, and extends the query's deadline for as long as it says
 * so. A node that hangs or has died says nothing, and gets no more time. The answer is not authenticated, because all
 * that an impostor gains is a delay up to the deadline's limit.
 */
public final class LoadQuery {
    /** The route, relative to {@code /api2/json}. */
    public static final String PATH = "/quorate/load";

    static final int MAX_RESPONSE_BYTES = 4096;

    /** The time before the first question. A healthy node has sent its facts by then. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(1500);

    private static final Duration PAUSE = Duration.ofSeconds(4);
    private static final Duration EXTENSION = Duration.ofSeconds(12);

    /** Sends one request for {@link #PATH}. */
    @FunctionalInterface
    interface Request {
        ApiClient.Response send() throws IOException;
    }

    private LoadQuery() {}

    /** Returns this node's answer. */
    public static JsonNode answer() {
        return FactsJson.MAPPER.createObjectNode().put("overloaded", ProbeClock.SYSTEM.isSlowed());
    }

    /** Asks in the background until the facts have arrived, the deadline is over, or a request fails. */
    static void accompany(CountDownLatch arrival, ProbeDeadline deadline, Request request) {
        Future<Boolean> _ = ProbeDeadline.begin("load", () -> {
            Duration pause = FIRST_PAUSE;
            while (!arrival.await(pause.toMillis(), TimeUnit.MILLISECONDS)
                    && !deadline.isOver()
                    && apply(request.send(), deadline)) {
                pause = PAUSE;
            }
            return true;
        });
    }

    /** Extends the deadline if the response justifies that. Returns whether it is worth asking again. */
    static boolean apply(ApiClient.Response response, ProbeDeadline deadline) throws IOException {
        boolean hasRoute = response.status() == HttpURLConnection.HTTP_OK;
        if (hasRoute
                && FactsJson.parseResponse(response.body())
                        .at("/data/overloaded")
                        .asBoolean()) {
            deadline.extend(EXTENSION);
        }
        return hasRoute;
    }
}
