package org.quorate.ha.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;

/**
 * The content of {@code ha/shutdown}, which asks all nodes to stop their services and to power off.
 *
 * @param timestamp the time of the order, in seconds since 1970
 * @param timeoutSeconds after this time a node powers off, even if others still stop their services
 * @param deadlineSeconds after this time a node powers off by force; 0 for never.
 * @param boots the boot id of each node. The order ends for a node when it boots again, so nobody has to delete the file.
 */
public record ShutdownOrder(long timestamp, int timeoutSeconds, int deadlineSeconds, SortedMap<String, String> boots) {
    /** A node that has missed the order, and reads it after this many seconds, does not power off. */
    private static final long LIFETIME_SECONDS = 600;

    /**
     * Reads the file. An empty one concerns no node.
     *
     * @throws HaException if it is malformed
     */
    public static ShutdownOrder parse(String text) {
        JsonNode root = Json.parse(text, "ha/shutdown");
        SortedMap<String, String> boots = new TreeMap<>();
        root.path("boots").forEachEntry((node, boot) -> boots.put(node, boot.asText()));
        return new ShutdownOrder(
                root.path("timestamp").asLong(),
                root.path("timeout").asInt(),
                root.path("deadline").asInt(),
                boots);
    }

    public String format() {
        ObjectNode root = Json.object()
                .put("timestamp", timestamp)
                .put("timeout", timeoutSeconds)
                .put("deadline", deadlineSeconds);
        boots.forEach(root.putObject("boots")::put);
        return root.toString();
    }

    public boolean concerns(String node, String boot, long epochSeconds) {
        return boot.equals(boots.get(node)) && epochSeconds - timestamp < LIFETIME_SECONDS;
    }
}
