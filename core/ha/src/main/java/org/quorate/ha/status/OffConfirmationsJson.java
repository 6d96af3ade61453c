package org.quorate.ha.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts the file {@code ha/confirmed_off}, which has a confirmation for each node, from and to its JSON. */
public final class OffConfirmationsJson {
    private OffConfirmationsJson() {}

    /**
     * Reads the file.
     *
     * @throws HaException if it is malformed
     */
    public static SortedMap<String, OffConfirmation> parse(String text) {
        SortedMap<String, OffConfirmation> confirmations = new TreeMap<>();
        Json.parse(text, "confirmed_off")
                .forEachEntry((node, json) -> confirmations.put(
                        node,
                        new OffConfirmation(
                                json.path("timestamp").asLong(),
                                json.path("lrm_timestamp").asLong(-1),
                                json.path("user").asText(),
                                observers(json))));
        return confirmations;
    }

    private static SortedMap<String, String> observers(JsonNode json) {
        SortedMap<String, String> boots = new TreeMap<>();
        json.path("observers").forEachEntry((node, boot) -> boots.put(node, boot.asText()));
        return boots;
    }

    public static String format(SortedMap<String, OffConfirmation> confirmations) {
        ObjectNode root = Json.object();
        confirmations.forEach((node, confirmation) -> {
            ObjectNode json = root.putObject(node)
                    .put("timestamp", confirmation.timestamp())
                    .put("lrm_timestamp", confirmation.lrmTimestamp())
                    .put("user", confirmation.user());
            confirmation
                    .observers()
                    .forEach((observer, boot) ->
                            json.withObjectProperty("observers").put(observer, boot));
        });
        return root.toString();
    }
}
