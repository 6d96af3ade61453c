package org.quorate.management.ha;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ValueSyntax;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.MoveCommand;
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

    /** The file cannot hold white space at the ends of a value. No message may quote a password. */
    private static final ParameterFormat PASSWORD = (_, value) ->
            value.isEmpty() || !value.equals(value.strip()) || value.chars().anyMatch(Character::isISOControl)
                    ? "a password cannot be empty, contain control characters, or begin or end with white space"
                    : null;

    static final int MAX_SHUTDOWN_SECONDS = 3600;

    /** The properties of a resource that only Quorate has. */
    static final List<String> SERVICE_OPTIONS = Stream.of(ResourceOption.values())
            .filter(option -> !option.isProxmox())
            .map(ResourceOption::key)
            .sorted()
            .toList();

    static final ParameterFormat RESOURCE_TYPE = ParameterFormat.oneOf(ResourceType.words(_ -> true));
    static final ParameterFormat RULE_TYPE = ParameterFormat.oneOf(SectionFormat.RULES.types());

    static final ParameterSchema OF_SID = ParameterSchema.NONE.required("sid", SID.upTo(MAX_SID_CHARACTERS));
    static final ParameterSchema OF_NODE = ParameterSchema.NONE.required("node", ParameterFormat.NODE);
    static final ParameterSchema OF_RULE = ParameterSchema.NONE.required("rule", ID.upTo(MAX_ID_CHARACTERS));
    static final ParameterSchema OF_GROUP = ParameterSchema.NONE.required("group", ID.upTo(MAX_ID_CHARACTERS));

    static final ParameterSchema MOVE = OF_SID.required("node", ParameterFormat.NODE);
    static final ParameterSchema MIGRATION = MOVE.flag(MoveCommand.CONNTRACK).flag(MoveCommand.SKIP_CONFIG_CHECK);
    static final ParameterSchema RULE_FILTER =
            ParameterSchema.NONE.optional("type", RULE_TYPE).optional("resource", SID);

    static final ParameterSchema RESOURCE =
            withResourceOptions(OF_SID).flag(PauseStorageCheck.OVERRIDE).optional("type", RESOURCE_TYPE);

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

    static final ParameterSchema OPTIONS = ParameterSchema.NONE
            .optional(
                    "failover-time",
                    ParameterFormat.explained(
                            "15 to 60 seconds, off, or default (100). A short time also makes short network outages interrupt services.",
                            (key, value) -> OptionOperations.meansDefaultTime(value)
                                    ? null
                                    : propertyOf("cluster", key).validate(key, value)))
            .optional("guest-order", propertyOf("cluster", "guest-order"))
            .flag("lease-in-vms")
            .optional("lease-port", propertyOf("cluster", "lease-port"));

    static final ParameterSchema OF_FENCE_DEVICE = OF_NODE.optional(
            "name",
            (_, value) -> PropertyValues.DEVICE_NAME.matcher(value).matches()
                    ? null
                    : "use up to 32 letters, digits, '_' and '-', and begin with a letter or a digit");

    static final ParameterSchema FENCE_DEVICE = OF_FENCE_DEVICE
            .optional("with", propertyOf("device", "with"))
            .optional("agent", propertyOf("node", "agent"))
            .optional("delay", propertyOf("node", "delay"))
            .optional("delete", ParameterFormat.TEXT.upTo(PropertyValues.MAX_COMMENT_LENGTH))
            .optional("params", propertyOf("node", "params"))
            .optional("password", PASSWORD.upTo(PropertyValues.MAX_COMMENT_LENGTH));

    static final ParameterSchema SHUTDOWN = ParameterSchema.NONE
            .optional("timeout", ParameterFormat.integer(1, MAX_SHUTDOWN_SECONDS))
            .optional("deadline", ParameterFormat.integer(0, MAX_SHUTDOWN_SECONDS));

    private HaParameters() {}

    /** Only what holds for all types is checked here. {@link ServiceChecks} knows the type of the resource. */
    private static ParameterSchema withResourceOptions(ParameterSchema schema) {
        ParameterSchema more = schema;
        for (ResourceOption option : ResourceOption.values()) {
            more = more.optional(option.key(), formatOf(option));
        }
        return more;
    }

    /** Proxmox's own properties have other spellings and messages in a request than in the file. */
    private static ParameterFormat formatOf(ResourceOption option) {
        return switch (option.syntax()) {
            case ValueSyntax.Flag _ -> ParameterFormat.FLAG;
            case ValueSyntax.Count _ -> ParameterFormat.atLeast(0);
            case ValueSyntax.OneOf(List<String> words) when option.isProxmox() -> ParameterFormat.oneOf(words);
            case ValueSyntax.Text.GROUP -> ID;
            case ValueSyntax.Text.COMMENT -> ONE_LINE.upTo(PropertyValues.MAX_COMMENT_LENGTH);
            default -> ParameterFormat.explained(option.meaning(), propertyOf("", option.key()));
        };
    }

    /** Returns the format that accepts what the reader of a section of this type accepts. */
    private static ParameterFormat propertyOf(String type, String key) {
        ParameterFormat similar = switch (PropertyValues.syntax(type, key)) {
            case ValueSyntax.Range(int least, int most) -> ParameterFormat.integer(least, most);
            case ValueSyntax.OneOf(List<String> words) -> ParameterFormat.oneOf(words);
            default -> ParameterFormat.TEXT;
        };
        return ParameterFormat.described(similar.jsonSchema(), (_, value) -> {
            if (value.chars().anyMatch(Character::isISOControl)) {
                return "value cannot contain control characters";
            }
            try {
                String _ = PropertyValues.check(type, key, value.strip());
                return null;
            } catch (HaException e) {
                return String.valueOf(e.getMessage());
            }
        });
    }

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
                .filter(key -> values.containsKey(key) && !SectionFormat.hasKey(type, key))
                .forEach(key -> errors.put(
                        key, "property is not defined in schema and the schema does not allow additional properties"));
        SectionFormat.requiredKeys(type).stream()
                .filter(key -> isNew && !values.containsKey(key))
                .forEach(key -> errors.put("oneOf[" + type + "]." + key, "property is missing and it is not optional"));
        return errors;
    }
}
