package org.quorate.management.peer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.management.Refusal;

/** The envelope of the API's answers, in both directions (spec 70 §5). */
public final class ApiJson {
    public static final ObjectMapper MAPPER = new ObjectMapper();

    private ApiJson() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ObjectNode success(JsonNode data) {
        return object().set("data", data);
    }

    public static ObjectNode failure(Refusal refusal) {
        ObjectNode json = object().putNull("data").put("message", refusal.getMessage());
        if (!refusal.errors().isEmpty()) {
            refusal.errors().forEach(json.putObject("errors")::put);
        }
        return json;
    }

    /** A missing node for what is no JSON. */
    public static JsonNode parse(byte[] bytes) {
        try {
            return MAPPER.readTree(bytes);
        } catch (IOException other) {
            return MAPPER.missingNode();
        }
    }

    /** The members of an object, as parameters. */
    public static Map<String, String> texts(JsonNode object) {
        Map<String, String> texts = new TreeMap<>();
        object.forEachEntry((name, value) -> texts.put(name, value.asText()));
        return texts;
    }

    /** @param reason stands in for a message that the answer lacks */
    public static JsonNode data(int status, String reason, JsonNode answer) throws Refusal {
        if (status == HttpURLConnection.HTTP_OK && answer.has("data")) {
            return answer.get("data");
        }
        throw new Refusal(
                Refusal.Kind.of(status),
                answer.path("message").asText(status + " " + reason).strip(),
                texts(answer.path("errors")));
    }

    /** Bytes travel as the characters 0 to 255 (spec 70 §1.6). */
    public static String asText(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public static byte[] asBytes(JsonNode text) {
        return text.asText().getBytes(StandardCharsets.ISO_8859_1);
    }
}
