package org.quorate.ha.status;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.Keyword;
import org.quorate.ha.StatusVersion;

/** Reads the JSON of status files, in which Perl writes a number as a string whenever it has used it as one. */
final class Json {
    /** Service ids and uids are the names of members, and there are far too many of them to keep in a table of symbols. */
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Json() {}

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns an object with these members, sorted. */
    static ObjectNode object(Map<String, String> members) {
        ObjectNode object = object();
        new TreeMap<>(members).forEach(object::put);
        return object;
    }

    /** Returns the members of an object as texts, with 1 and 0 for true and false. Anything but an object has none. */
    static Map<String, String> options(JsonNode object) {
        Map<String, String> options = new TreeMap<>();
        object.forEachEntry((name, value) -> options.put(
                name, value.isTextual() ? value.asText() : value.isBoolean() ? "" + value.asInt() : value.toString()));
        return options;
    }

    /** Returns the members of an object that are not known, each with its value as JSON. {@link #putUnknown} writes them back. */
    static Map<String, String> unknown(JsonNode object, Set<String> known) {
        Map<String, String> unknown = new TreeMap<>();
        object.forEachEntry((name, value) -> {
            if (!known.contains(name)) {
                unknown.put(name, value.toString());
            }
        });
        return unknown;
    }

    static void putUnknown(ObjectNode object, Map<String, String> unknown) {
        unknown.forEach((name, json) -> object.putRawValue(name, new RawValue(json)));
    }

    /** Parses an object. An empty file counts as an empty object. */
    static ObjectNode parse(String text, String file) {
        try {
            JsonNode root = text.isBlank() ? object() : MAPPER.readTree(text);
            if (root instanceof ObjectNode object) {
                return object;
            }
            throw new HaException(file + " is not a JSON object");
        } catch (JsonProcessingException malformed) {
            throw new HaException(file + " is not valid JSON: " + malformed.getOriginalMessage(), malformed);
        }
    }

    static @Nullable String text(JsonNode object, String member) {
        return object.hasNonNull(member) ? object.path(member).asText() : null;
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    static List<Long> numbers(JsonNode array) {
        return array.valueStream().map(JsonNode::asLong).toList();
    }

    static void putNumbers(ObjectNode object, String member, List<Long> numbers) {
        numbers.forEach(number -> object.withArrayProperty(member).add(number));
    }

    static void putTexts(ObjectNode object, String member, Collection<String> texts) {
        if (!texts.isEmpty()) {
            ArrayNode array = object.putArray(member);
            texts.forEach(array::add);
        }
    }

    static void putText(ObjectNode object, String member, @Nullable String text) {
        if (text != null) {
            object.put(member, text);
        }
    }

    static void putUnlessEmpty(ObjectNode object, String member, String text) {
        putText(object, member, text.isEmpty() ? null : text);
    }

    static <K extends Enum<K> & Keyword> Optional<K> keyword(Class<K> type, JsonNode value) {
        return Keyword.find(type, value.asText());
    }

    /** Returns {@link StatusVersion#NONE} for a missing value. The limit leaves room for the successors of an edited one. */
    static StatusVersion version(JsonNode array) {
        long most = Long.MAX_VALUE / 2;
        long term = array.path(0).asLong();
        return new StatusVersion(
                term < 0 || term > most ? 0 : term, Math.clamp(array.path(1).asLong(), 0, most));
    }

    static void putVersion(ObjectNode object, String member, StatusVersion version) {
        object.putArray(member).add(version.term()).add(version.counter());
    }
}
