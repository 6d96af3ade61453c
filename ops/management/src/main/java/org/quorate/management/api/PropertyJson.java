package org.quorate.management.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.PercentEncoding;
import org.quorate.management.conf.SectionConfig;
import org.quorate.management.peer.ApiJson;

/** Converts the properties in Proxmox's configuration files to the JSON of its API. */
final class PropertyJson {
    /** These are text even if they consist of digits. */
    private static final Set<String> TEXTS = Set.of(
            "name",
            "hostname",
            "tags",
            "vmid",
            "exclude",
            "nodes",
            "node",
            "pool",
            "parent",
            "storage",
            "source",
            "target",
            "group",
            "digest",
            "ciuser",
            "startup",
            "schedule",
            "comment",
            "description");

    private PropertyJson() {}

    /** Hides passwords, because auditors read these answers. */
    static ObjectNode of(Map<String, String> properties) {
        ObjectNode json = ApiJson.object();
        properties.forEach((key, value) -> {
            if (key.matches(".*(password|secret).*")) {
                json.put(key, "**********");
            } else if (!TEXTS.contains(key) && value.matches("0|[1-9][0-9]{0,14}")) {
                json.put(key, Long.parseLong(value));
            } else {
                json.put(
                        key,
                        key.equals("comment")
                                ? PercentEncoding.decode(value)
                                : value.replaceAll("://[^/\\s]*@", "://**********@"));
            }
        });
        return json;
    }

    /** Returns a section with its type, and with its id under the given name. */
    static ObjectNode of(SectionConfig section, String idName) {
        return of(section.properties()).put("type", section.type()).put(idName, section.id());
    }

    /** Returns whether a list without a filter, or with this filter, includes a value. */
    static boolean passes(ValidatedParameters parameters, String filter, String value) {
        return !parameters.has(filter) || parameters.text(filter).equals(value);
    }
}
