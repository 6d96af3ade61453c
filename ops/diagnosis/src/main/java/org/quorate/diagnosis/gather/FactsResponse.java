package org.quorate.diagnosis.gather;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The response to another node's query: this node's facts, with a timestamp from before and one from after their
 * collection.
 */
public final class FactsResponse {
    /** The route, relative to {@code /api2/json}. */
    public static final String PATH = "/quorate/facts";

    private FactsResponse() {}

    public static JsonNode of(NodeFactsCollector collector) {
        ObjectNode answer = FactsJson.MAPPER.createObjectNode().put("asked_ms", System.currentTimeMillis());
        answer.set("facts", FactsJson.write(collector.gather(NodeFactsCollector.USUAL_BUDGET)));
        return answer.put("answered_ms", System.currentTimeMillis());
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
