package org.quorate.diagnosis.gather;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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

    private FactsJson() {}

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
        return mapper.addMixIn(ClusterFacts.class, NullablePractice.class);
    }

    /** Exempts {@link ClusterFacts#practice} from the rule above, because an empty text there means a local cluster. */
    private interface NullablePractice {
        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        String practice();
    }

    public static JsonNode write(NodeFacts facts) {
        return MAPPER.valueToTree(facts);
    }

    /**
     * Parses the facts of a node.
     *
     * @throws IOException if the JSON does not contain valid facts
     */
    public static NodeFacts read(JsonNode json) throws IOException {
        if (!json.isObject()) {
            throw new IOException("the response contains no facts");
        }
        ObjectNode known = json.deepCopy();
        List<String> kinds =
                Stream.of(LoggedEvent.Kind.values()).map(Enum::name).toList();
        if (known.get("events") instanceof ArrayNode events) {
            events.removeIf(event -> !kinds.contains(event.path("kind").asText()));
        }
        try {
            return MAPPER.treeToValue(known, NodeFacts.class);
        } catch (JsonProcessingException e) {
            throw new IOException("the response is malformed: " + e.getOriginalMessage(), e);
        }
    }
}
