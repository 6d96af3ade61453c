package org.quorate.daemon.control;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/**
 * Converts between JSON trees and text without an {@code ObjectMapper}, which takes longer to set up than a tool takes
 * to run, and whose classes would take megabytes in the daemon.
 */
final class JsonLine {
    private static final JsonFactory STREAMS = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonLine() {}

    static String of(JsonNode tree) {
        StringWriter text = new StringWriter();
        try (JsonParser tokens = tree.traverse();
                JsonGenerator out = STREAMS.createGenerator(text)) {
            tokens.nextToken();
            out.copyCurrentStructure(tokens);
        } catch (IOException impossibleInMemory) {
            throw new UncheckedIOException(impossibleInMemory);
        }
        return text.append('\n').toString();
    }

    static JsonNode parse(String line) throws IOException {
        try (JsonParser tokens = STREAMS.createParser(line)) {
            return tokens.nextToken() == null ? NODES.missingNode() : value(tokens);
        }
    }

    private static JsonNode value(JsonParser tokens) throws IOException {
        return switch (tokens.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                for (String name = tokens.nextFieldName(); name != null; name = tokens.nextFieldName()) {
                    tokens.nextToken();
                    object.set(name, value(tokens));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (tokens.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(tokens));
                }
                yield array;
            }
            case VALUE_NUMBER_INT ->
                switch (tokens.getNumberType()) {
                    case INT -> NODES.numberNode(tokens.getIntValue());
                    case LONG -> NODES.numberNode(tokens.getLongValue());
                    default -> NODES.numberNode(tokens.getBigIntegerValue());
                };
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(tokens.getDoubleValue());
            case VALUE_STRING -> NODES.textNode(tokens.getText());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(tokens.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    static void prepare() {
        // The call itself has initialized this class, and with it Jackson.
    }
}
