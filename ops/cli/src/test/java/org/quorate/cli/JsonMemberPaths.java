package org.quorate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists the members of JSON documents and schemas as paths such as {@code .nodes[].name}. */
final class JsonMemberPaths {
    private JsonMemberPaths() {}

    /** Returns the type of each member. It is {@code NULL} only if the member never has another type. */
    static Map<String, JsonNodeType> of(JsonNode document) {
        Map<String, JsonNodeType> found = new TreeMap<>();
        collect(document, "", found);
        return found;
    }

    private static void collect(JsonNode json, String path, Map<String, JsonNodeType> found) {
        if (json.isArray()) {
            json.forEach(item -> collect(item, path + "[]", found));
        }
        json.forEachEntry((name, value) -> {
            found.merge(path + '.' + name, value.getNodeType(), (old, now) -> value.isNull() ? old : now);
            collect(value, path + '.' + name, found);
        });
    }

    /**
     * Returns the members that a schema names, and changes the schema to forbid others. The published schema must allow
     * them.
     */
    static Set<String> close(JsonNode schema, String path) {
        Set<String> found = schema.has("items") ? close(schema.get("items"), path + "[]") : new TreeSet<>();
        schema.path("properties").forEachEntry((name, member) -> {
            ((ObjectNode) schema).put("additionalProperties", false);
            found.add(path + '.' + name);
            found.addAll(close(member, path + '.' + name));
        });
        return found;
    }
}
