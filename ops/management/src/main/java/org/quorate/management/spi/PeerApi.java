package org.quorate.management.spi;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import org.quorate.management.OperationException;

/** Another node's API. */
public interface PeerApi {
    /** The timeout for an answer that waits for two locks and a reload. */
    int CHANGE_SECONDS = 180;

    /**
     * Sends a request and returns the data of the answer.
     *
     * @param path the path without {@code /api2/json}
     * @throws OperationException if the node answers with an error; any other exception means that no answer arrived
     */
    JsonNode call(String method, String path, Map<String, String> parameters) throws IOException;

    /** Returns what another process needs to continue with this peer, including the login. */
    JsonNode save();
}
