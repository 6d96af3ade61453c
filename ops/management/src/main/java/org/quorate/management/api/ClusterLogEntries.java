package org.quorate.management.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.regex.Pattern;
import org.quorate.management.peer.ApiJson;

/**
 * Parses the entries of {@code .clusterlog}, newest first. They are read line by line, because one backslash in a
 * message makes the whole text invalid as JSON (spec 60 §5.3).
 */
final class ClusterLogEntries {
    private static final Pattern ENTRY = Pattern.compile(
            "(?md)^\\{\"uid\": (\\d{1,10}), \"time\": (\\d{1,10}), \"pri\": (\\d{1,3}), \"tag\": \"(.*?)\", "
                    + "\"pid\": (\\d{1,10}), \"node\": \"(.*?)\", \"user\": \"(.*?)\", \"msg\": \"(.*)\"},?$");

    private ClusterLogEntries() {}

    static ArrayNode of(String clusterlog, int max) {
        ArrayNode entries = ApiJson.MAPPER.createArrayNode();
        ENTRY.matcher(clusterlog)
                .results()
                .limit(max)
                .forEach(entry -> entries.addObject()
                        .put("id", entry.group(1) + ':' + unescaped(entry.group(6)))
                        .put("uid", Long.parseLong(entry.group(1)))
                        .put("time", Long.parseLong(entry.group(2)))
                        .put("pri", Integer.parseInt(entry.group(3)))
                        .put("tag", unescaped(entry.group(4)))
                        .put("pid", Long.parseLong(entry.group(5)))
                        .put("node", unescaped(entry.group(6)))
                        .put("user", unescaped(entry.group(7)))
                        .put("msg", unescaped(entry.group(8))));
        return entries;
    }

    /** Resolves JSON escapes. Returns the text unchanged if it is not a valid JSON string. */
    private static String unescaped(String text) {
        JsonNode parsed = ApiJson.parse(("[\"" + text + "\"]").getBytes(UTF_8));
        return parsed.size() == 1 ? parsed.path(0).asText() : text;
    }
}
