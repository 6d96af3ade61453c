package org.quorate.management.peer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.management.OperationException;

/** Builds and parses the JSON envelope of the API's answers (spec 70 §5). */
public final class ApiJson {
    public static final ObjectMapper MAPPER = new ObjectMapper();

    /** A tree needs up to 100 bytes of heap for a token, whereas the text needs only two. */
    private static final ObjectMapper FOR_ANSWERS = limitedTo(200_000);

    private static final ObjectMapper FOR_REQUESTS = limitedTo(1000);

    private ApiJson() {}

    private static ObjectMapper limitedTo(int tokens) {
        return new ObjectMapper(JsonFactory.builder()
                .streamReadConstraints(
                        StreamReadConstraints.builder().maxTokenCount(tokens).build())
                .build());
    }

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ObjectNode success(JsonNode data) {
        return object().set("data", data);
    }

    public static ObjectNode failure(OperationException exception) {
        ObjectNode json = object().putNull("data").put("message", exception.getMessage());
        if (!exception.errors().isEmpty()) {
            exception.errors().forEach(json.putObject("errors")::put);
        }
        return json;
    }

    /** Parses JSON. Returns Jackson's missing node if the input is not valid JSON. */
    public static JsonNode parse(byte[] bytes) {
        return parse(MAPPER, bytes);
    }

    /** Parses the answer of another node. One with more than 200,000 tokens counts as invalid. */
    public static JsonNode parseAnswer(byte[] bytes) {
        return parse(FOR_ANSWERS, bytes);
    }

    /** Parses the body of a request. One with more than 1000 tokens counts as invalid. */
    public static JsonNode parseRequest(byte[] bytes) {
        return parse(FOR_REQUESTS, bytes);
    }

    private static JsonNode parse(ObjectMapper mapper, byte[] bytes) {
        try {
            return mapper.readTree(bytes);
        } catch (IOException other) {
            return MAPPER.missingNode();
        }
    }

    /** Returns the members of a JSON object as request parameters. */
    public static Map<String, String> texts(JsonNode object) {
        Map<String, String> texts = new TreeMap<>();
        object.forEachEntry((name, value) -> texts.put(name, value.asText()));
        return texts;
    }

    /**
     * Returns the data of a successful answer, or throws the error that the answer reports.
     *
     * @param reason the text to use if the answer has no message
     */
    public static JsonNode data(int status, String reason, JsonNode answer) throws OperationException {
        if (status == HttpURLConnection.HTTP_OK && answer.has("data")) {
            return answer.get("data");
        }
        throw new OperationException(
                OperationException.Kind.of(status),
                answer.path("message").asText(status + " " + reason).strip(),
                texts(answer.path("errors")));
    }

    /** Encodes bytes as the characters 0 to 255, which is how the API transfers them (spec 70 §1.6). */
    public static String asText(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public static byte[] asBytes(JsonNode text) {
        return text.asText().getBytes(StandardCharsets.ISO_8859_1);
    }
}
