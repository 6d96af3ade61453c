package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.HealthFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.diagnosis.probe.ProbeDeadline;

/**
 * The response to another node's query: this node's facts, with a timestamp from before and one from after their
 * collection.
 */
public final class FactsResponse {
    /** The route, relative to {@code /api2/json}. */
    public static final String PATH = "/quorate/facts";

    /** The request header with the time in ms for which the asking node lets this one probe. */
    public static final String BUDGET_HEADER = "Quorate-Budget";

    /** The request header with the time in ms up to which an overload may stretch the budget. */
    public static final String LIMIT_HEADER = "Quorate-Timeout";

    /** The request header that is {@code true} in a routine examination. */
    public static final String ROUTINE_HEADER = "Quorate-Routine";

    /** The header that is {@code true} in a request for the {@link HealthFacts} alone, and in a response that has no more. */
    public static final String HEALTH_HEADER = "Quorate-Health-Only";

    /** The limit for a client that names none. */
    private static final Duration LEAST_LIMIT = NodeFactsCollector.LONGEST_BUDGET.plusMillis(200);

    /** The part of a query's time that is reserved for the handshake and the transfer on a busy machine. */
    private static final Duration TRANSPORT = Duration.ofSeconds(1);

    /** Collects the facts as {@link NodeFactsCollector#gather(Duration, Duration, boolean)} does. */
    @FunctionalInterface
    public interface Source {
        NodeFacts gather(Duration budget, Duration limit, boolean isRoutine);
    }

    private final Source facts;
    private @Nullable NodeFacts last;
    private byte[] lastJson = new byte[0];

    /** @param facts collects the facts within a budget, which an overload may stretch up to a limit */
    public FactsResponse(Source facts) {
        this.facts = facts;
    }

    /** Returns the response to a query over ssh. */
    public static JsonNode of(NodeFactsCollector collector) {
        return of(() -> collector.gather(NodeFactsCollector.USUAL_BUDGET));
    }

    static ObjectNode of(Supplier<NodeFacts> facts) {
        ObjectNode answer = FactsJson.MAPPER.createObjectNode().put("asked_ms", System.currentTimeMillis());
        answer.set("facts", FactsJson.write(facts.get()));
        return answer.put("answered_ms", System.currentTimeMillis());
    }

    /**
     * Returns the same in the envelope of the API, as the parts of a JSON text. Concurrent responses share the large part, so that clients
     * that do not read theirs cannot fill the heap.
     *
     * @param budgetHeader the value of {@link #BUDGET_HEADER}, or an empty string
     * @param limitHeader the value of {@link #LIMIT_HEADER}, or an empty string
     */
    public byte[][] enveloped(String budgetHeader, String limitHeader, boolean isRoutine) throws IOException {
        long askedMs = System.currentTimeMillis();
        byte[] json = json(facts.gather(
                parse(budgetHeader, NodeFactsCollector.USUAL_BUDGET, NodeFactsCollector.LONGEST_BUDGET),
                parse(limitHeader, LEAST_LIMIT, Patience.MAX_LIMIT),
                isRoutine));
        return new byte[][] {
            ("{\"data\":{\"asked_ms\":" + askedMs + ",\"facts\":").getBytes(UTF_8),
            json,
            (",\"answered_ms\":" + System.currentTimeMillis() + "}}").getBytes(UTF_8)
        };
    }

    /** Returns the value of {@link #BUDGET_HEADER} for a query that has this much time left. */
    static String budgetHeader(Duration left) {
        return Long.toString(Math.max(0, left.minus(TRANSPORT).toMillis()));
    }

    /** Returns the value of {@link #LIMIT_HEADER} for a query with this deadline. */
    static String limitHeader(ProbeDeadline deadline) {
        return Long.toString(deadline.less(TRANSPORT.toMillis()).limit().toMillis());
    }

    /** A header can only extend the usual time, so that no caller can spoil the facts that others share. */
    private static Duration parse(String header, Duration least, Duration most) {
        return Duration.ofMillis(Math.clamp(
                header.matches("[0-9]{1,9}") ? Long.parseLong(header) : 0, least.toMillis(), most.toMillis()));
    }

    private synchronized byte[] json(NodeFacts current) throws IOException {
        if (!current.equals(last)) {
            lastJson = FactsJson.MAPPER.writeValueAsBytes(current);
            last = current;
        }
        return lastJson;
    }

    /**
     * Returns the smallest clock difference that is consistent with the response, given that it was created after the
     * query was sent and before it was received.
     */
    static long skewMs(JsonNode answer, long sentMs, long receivedMs) {
        long atMost = answer.path("asked_ms").asLong(sentMs) - sentMs;
        long atLeast = answer.path("answered_ms").asLong(receivedMs) - receivedMs;
        return atLeast > 0 ? atLeast : Math.min(0, atMost);
    }
}
