package org.quorate.ha.daemons.linux;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.quorate.ha.HaException;

/** Parses the JSON that pmxcfs generates. */
final class JsonDocuments {
    /** pmxcfs does not escape a tab in a guest's property. */
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private JsonDocuments() {}

    /**
     * Parses an object.
     *
     * @param what names the text in the error
     * @throws HaException if the text is anything else
     */
    static JsonNode object(String what, String text) {
        try {
            JsonNode document = MAPPER.readTree(text);
            if (!document.isObject()) {
                throw new HaException(what + " is not a JSON object");
            }
            return document;
        } catch (JsonProcessingException e) {
            throw new HaException(what + " is not valid JSON - " + e.getOriginalMessage(), e);
        }
    }
}
