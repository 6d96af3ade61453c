package org.quorate.diagnosis.gather;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** What a node answers when another asks for its facts: these, between two readings of its clock. */
public final class FactsAnswer {
    /** Below {@code /api2/json}. */
    public static final String PATH = "/quorate/facts";

    private FactsAnswer() {}

    public static JsonNode of(Gatherer gatherer) {
        ObjectNode answer = FactsJson.MAPPER.createObjectNode().put("asked_ms", System.currentTimeMillis());
        answer.set("facts", FactsJson.write(gatherer.gather(Gatherer.USUAL_BUDGET)));
        return answer.put("answered_ms", System.currentTimeMillis());
    }

    /** The least difference of the clocks that explains an answer, since it was made after it was asked for, and before it came. */
    static long skewMs(JsonNode answer, long sentMs, long receivedMs) {
        long atMost = answer.path("asked_ms").asLong(sentMs) - sentMs;
        long atLeast = answer.path("answered_ms").asLong(receivedMs) - receivedMs;
        return atLeast > 0 ? atLeast : Math.min(0, atMost);
    }
}
