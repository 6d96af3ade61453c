package org.quorate.diagnosis.gather;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;

/**
 * The response to another node's query: this node's facts, with a timestamp from before and one from after their
 * collection.
 */
public final class FactsResponse {
    /** The route, relative to {@code /api2/json}. */
    public static final String PATH = "/quorate/facts";

    private final Supplier<NodeFacts> facts;
    private volatile @Nullable NodeFacts last;
    private byte[] lastJson = new byte[0];

    public FactsResponse(Supplier<NodeFacts> facts) {
        this.facts = facts;
    }

    /** Returns the response to a query over ssh. */
    public static JsonNode of(NodeFactsCollector collector) {
        ObjectNode answer = FactsJson.MAPPER.createObjectNode().put("asked_ms", System.currentTimeMillis());
        answer.set("facts", FactsJson.write(collector.gather(NodeFactsCollector.USUAL_BUDGET)));
        return answer.put("answered_ms", System.currentTimeMillis());
    }

    /**
     * Returns the same in the envelope of the API, as the parts of a JSON text. Concurrent responses share the large part, so that clients
     * that do not read theirs cannot fill the heap.
     */
    public byte[][] enveloped() throws IOException {
        long askedMs = System.currentTimeMillis();
        byte[] json = json(facts.get());
        return new byte[][] {
            ("{\"data\":{\"asked_ms\":" + askedMs + ",\"facts\":").getBytes(UTF_8),
            json,
            (",\"answered_ms\":" + System.currentTimeMillis() + "}}").getBytes(UTF_8)
        };
    }

    /** Returns the proof of a response, if this node has an authkey. */
    public Optional<String> proof(String challenge, InetAddress local, byte[][] body) {
        NodeFacts known = last;
        return FactsProof.of(known == null ? CorosyncSettings.NONE : known.written(), challenge, local, body);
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
