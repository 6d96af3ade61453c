package org.quorate.management.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;

/** Another node's API. */
public interface Peer {
    /**
     * Returns the data of the answer.
     *
     * @param path without {@code /api2/json}
     * @throws Refusal what the node refuses; any other exception means that no answer came
     */
    JsonNode call(String method, String path, Map<String, String> parameters) throws IOException;

    /** All that {@link #restore} needs to go on in another process, a login too. */
    JsonNode save();

    static Peer restore(JsonNode saved) {
        String host = saved.path("host").asText();
        return saved.has("ticket")
                ? new HttpsPeer(
                        host,
                        saved.path("fingerprint").asText(),
                        saved.path("ticket").asText(),
                        saved.path("csrf").asText(),
                        HttpsPeer.CHANGE_SECONDS)
                : new SshPeer(host);
    }
}
