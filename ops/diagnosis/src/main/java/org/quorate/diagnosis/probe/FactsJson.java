package org.quorate.diagnosis.probe;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;

/**
 * Converts facts to and from the JSON that nodes exchange. Unknown members are ignored, and missing members are read as
 * empty.
 */
public final class FactsJson {
    public static final ObjectMapper MAPPER = mapper();

    /** The size of the largest response of another node. That of a node with 2000 events has about a quarter of it. */
    public static final int MAX_RESPONSE_BYTES = 2 << 20;

    /** A tree of JSON needs up to 100 bytes of heap for a token, whereas the text needs only two. */
    private static final ObjectMapper BOUNDED = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(200_000).build())
            .build());

    private FactsJson() {}

    /** Parses the response of another node, and refuses one that would need much memory. */
    public static JsonNode parseResponse(byte[] bytes) throws IOException {
        if (bytes.length > MAX_RESPONSE_BYTES) {
            throw new IOException("the response is larger than " + MAX_RESPONSE_BYTES + " bytes");
        }
        try {
            return BOUNDED.readTree(bytes);
        } catch (JsonProcessingException e) {
            throw new IOException("the response is malformed: " + e.getOriginalMessage(), e);
        }
    }

    private static ObjectMapper mapper() {
        ObjectMapper mapper = new ObjectMapper()
                .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                // Serialize only record components, not methods that look like getters.
                .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
        for (Class<?> type : List.of(List.class, Map.class, String.class)) {
            mapper.configOverride(type).setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.SKIP));
        }
        return mapper.addMixIn(ClusterFacts.class, LocalDirOptionMember.class);
    }

    /**
     * Gives {@link ClusterFacts#localDirOption} the name that it has in reports, and exempts it from the rule above, because an empty
     * text there means a local cluster.
     */
    private interface LocalDirOptionMember {
        @JsonProperty("practice")
        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        String localDirOption();
    }

    public static JsonNode write(NodeFacts facts) {
        return MAPPER.valueToTree(facts);
    }

    /**
     * Parses the facts of a node, after removing the events of unknown kinds from the JSON.
     *
     * @throws IOException if the JSON does not contain valid facts
     */
    public static NodeFacts read(JsonNode json) throws IOException {
        if (!json.isObject()) {
            throw new IOException("the response contains no facts");
        }
        removeUnknownEvents(json);
        try {
            return MAPPER.treeToValue(json, NodeFacts.class);
        } catch (JsonProcessingException e) {
            throw new IOException("the response is malformed: " + e.getOriginalMessage(), e);
        }
    }

    /** Removes the events of kinds that only a later release knows from the JSON of a node's facts. */
    public static void removeUnknownEvents(JsonNode json) {
        List<String> kinds =
                Stream.of(LoggedEvent.Kind.values()).map(Enum::name).toList();
        if (json.get("events") instanceof ArrayNode events) {
            events.removeIf(event -> !kinds.contains(event.path("kind").asText()));
        }
    }
}
