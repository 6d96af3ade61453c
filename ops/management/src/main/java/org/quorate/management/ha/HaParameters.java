package org.quorate.management.ha;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.SectionFormat;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;

/** The parameters of the HA requests. The error messages are those of Proxmox's ha-manager (spec 75 §13). */
final class HaParameters {
    /** A type and a unit name, which systemd limits to 255 characters. */
    private static final int MAX_SID_CHARACTERS = "systemd:".length() + 255;

    private static final int MAX_ID_CHARACTERS = 128;

    /** An id becomes a word of a line in crm_commands and an item of a list in rules.cfg, so it must not contain their separators. */
    private static final String SID_SYNTAX = "[a-z]+:[\\p{Graph}&&[^,;]]+";

    private static final ParameterFormat SID =
            (_, value) -> value.matches("[0-9]+|" + SID_SYNTAX) ? null : invalid("ha resource id");
    private static final ParameterFormat SIDS =
            (_, value) -> PropertyValues.list(value).stream().allMatch(item -> item.matches(SID_SYNTAX))
                    ? null
                    : invalid("ha resource id");
    private static final ParameterFormat NODES = (_, value) ->
            PropertyValues.list(value).stream().allMatch(item -> item.matches(ParameterFormat.LABEL + "(:[0-9]{1,9})?"))
                    ? null
                    : invalid("ha node");
    private static final ParameterFormat ID = (_, value) -> value.matches("[a-zA-Z][a-zA-Z0-9_-]+")
            ? null
            : "invalid format - invalid configuration ID '" + value + "'\n";

    /** Only the comments of rules are encoded in their file. In the others, a newline would begin a new property. */
    private static final ParameterFormat ONE_LINE =
            (_, value) -> value.contains("\n") || value.contains("\r") ? "property contains a line feed" : null;

    static final ParameterFormat RESOURCE_TYPE = ParameterFormat.oneOf(List.of("ct", "vm", "systemd"));
    static final ParameterFormat RULE_TYPE = ParameterFormat.oneOf(SectionFormat.RULES.types());

    static final ParameterSchema OF_SID = ParameterSchema.NONE.required("sid", SID.upTo(MAX_SID_CHARACTERS));
    static final ParameterSchema OF_NODE = ParameterSchema.NONE.required("node", ParameterFormat.NODE);
    static final ParameterSchema OF_RULE = ParameterSchema.NONE.required("rule", ID.upTo(MAX_ID_CHARACTERS));
    static final ParameterSchema OF_GROUP = ParameterSchema.NONE.required("group", ID.upTo(MAX_ID_CHARACTERS));

    static final ParameterSchema MOVE = OF_SID.required("node", ParameterFormat.NODE);
    static final ParameterSchema RULE_FILTER =
            ParameterSchema.NONE.optional("type", RULE_TYPE).optional("resource", SID);

    static final ParameterSchema RESOURCE = OF_SID.optional("comment", ONE_LINE.upTo(PropertyValues.MAX_COMMENT_LENGTH))
            .flag("failback")
            .optional("group", ID)
            .optional("max_relocate", ParameterFormat.atLeast(0))
            .optional("max_restart", ParameterFormat.atLeast(0))
            .optional("state", ParameterFormat.oneOf(List.of("started", "stopped", "enabled", "disabled", "ignored")))
            .optional("type", RESOURCE_TYPE);

    static final ParameterSchema RULE = OF_RULE.required("type", RULE_TYPE)
            .optional("affinity", ParameterFormat.oneOf(List.of("positive", "negative")))
            .optional("comment", ParameterFormat.TEXT.upTo(PropertyValues.MAX_COMMENT_LENGTH))
            .flag("disable")
            .optional("nodes", NODES)
            .optional("resources", SIDS)
            .flag("strict");

    static final ParameterSchema GROUP = OF_GROUP.optional("comment", ONE_LINE.upTo(PropertyValues.MAX_COMMENT_LENGTH))
            .optional("nodes", NODES)
            .flag("nofailback")
            .flag("restricted")
            .optional("type", ParameterFormat.oneOf(List.of("group")));

    static final ParameterSchema NEW_GROUP = GROUP.required("nodes", NODES);

    private HaParameters() {}

    private static String invalid(String what) {
        return "invalid format - value does not look like a valid " + what + '\n';
    }

    /** Adds the parameters that every update has. */
    static ParameterSchema updating(ParameterSchema properties) {
        return properties
                .optional("delete", ParameterFormat.TEXT.upTo(PropertyValues.MAX_COMMENT_LENGTH))
                .optional("digest", ParameterFormat.TEXT.upTo(64));
    }

    /** Returns the errors of a rule's parameters that depend on its type, by parameter. */
    static Map<String, String> ruleErrors(Map<String, String> values, boolean isNew) {
        String type = values.getOrDefault("type", "");
        Map<String, String> errors = new TreeMap<>();
        Stream.of("affinity", "nodes", "resources", "strict")
                .filter(key -> values.containsKey(key)
                        && !SectionFormat.requiredKeys(type).contains(key)
                        && !SectionFormat.optionalKeys(type).contains(key))
                .forEach(key -> errors.put(
                        key, "property is not defined in schema and the schema does not allow additional properties"));
        SectionFormat.requiredKeys(type).stream()
                .filter(key -> isNew && !values.containsKey(key))
                .forEach(key -> errors.put("oneOf[" + type + "]." + key, "property is missing and it is not optional"));
        return errors;
    }
}
