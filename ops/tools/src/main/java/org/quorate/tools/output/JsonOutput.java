package org.quorate.tools.output;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.LinkStatus;
import org.quorate.daemon.control.QuorumStatus;
import org.quorate.daemon.control.StatusJson;

/** Builds the output of {@code --json}: one object with a named and versioned schema (docs/reference/json.md). */
public final class JsonOutput {
    /**
     * The schema version. It is incremented when a member changes its meaning or is removed, but not for new members.
     */
    private static final int VERSION = 1;

    private JsonOutput() {}

    public static String quorum(QuorumStatus status) {
        return headed("quorate.quorum", StatusJson.toJson(status));
    }

    public static String links(LinkStatus status) {
        return headed("quorate.links", StatusJson.toJson(status));
    }

    public static String cmapEntry(String key, CmapValue value) {
        return headed(
                "quorate.cmap-entry", JsonNodeFactory.instance.objectNode().put("key", key), StatusJson.toJson(value));
    }

    /** Returns a document that has only the schema and the version. */
    public static ObjectNode begin(String schema) {
        return JsonNodeFactory.instance.objectNode().put("schema", schema).put("version", VERSION);
    }

    public static String headed(String schema, ObjectNode... parts) {
        ObjectNode json = begin(schema);
        for (ObjectNode part : parts) {
            json.setAll(part);
        }
        return json.toString();
    }
}
