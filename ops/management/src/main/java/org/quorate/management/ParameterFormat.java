package org.quorate.management;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.Subnet;

/** Validates the value of a parameter. The error messages are those of Proxmox's pvecm (spec 70 §1.1). */
@FunctionalInterface
public interface ParameterFormat {
    String LABEL = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?";

    ParameterFormat TEXT = (_, _) -> null;
    ParameterFormat FLAG = described(
            Map.of("type", "boolean"),
            (_, value) -> value.matches("(?i)[01]|on|off|yes|no|true|false")
                    ? null
                    : "type check ('boolean') failed - got '" + value + "'");
    ParameterFormat NODE = described(
                    Map.of("pattern", '^' + LABEL + '$'), like("node name", value -> value.matches(LABEL)))
            .upTo(63);
    ParameterFormat IP = like("IP address", value -> IpAddress.parse(value) != null);
    ParameterFormat CIDR = like("CIDR network", value -> Subnet.parse(value) != null);
    ParameterFormat FINGERPRINT = explained(
            "The SHA-256 fingerprint of a certificate, with colons.",
            (_, value) -> value.matches("([A-Fa-f0-9]{2}:){31}[A-Fa-f0-9]{2}")
                    ? null
                    : "value does not match the regex pattern");
    ParameterFormat ADDRESS = (_, value) -> value.length() <= 253
                    && (value.matches(LABEL + "(\\." + LABEL + ")*")
                            || (value.matches("[0-9a-fA-F:.]+") && IpAddress.parse(value) != null))
            ? null
            : "invalid format - value does not look like a valid address: " + value + '\n';
    ParameterFormat LINK = explained("[address=]ADDRESS[,priority=0..255]", LinkArgument::validate);

    /** Returns an error message, or {@code null} if the value is valid. */
    @Nullable
    String validate(String name, String value);

    /** Returns the keywords of JSON Schema that describe the valid values. */
    default Map<String, Object> jsonSchema() {
        return Map.of("type", "string");
    }

    /** Returns a format that validates as the given one does, and whose JSON Schema also has these keywords. */
    static ParameterFormat described(Map<String, Object> keywords, ParameterFormat format) {
        return new ParameterFormat() {
            @Override
            public @Nullable String validate(String name, String value) {
                return format.validate(name, value);
            }

            @Override
            public Map<String, Object> jsonSchema() {
                Map<String, Object> schema = new TreeMap<>(format.jsonSchema());
                schema.putAll(keywords);
                return schema;
            }
        };
    }

    static ParameterFormat explained(String description, ParameterFormat format) {
        return described(Map.of("description", description), format);
    }

    static ParameterFormat integer(long minimum, long maximum) {
        return described(Map.of("type", "integer", "minimum", minimum, "maximum", maximum), (_, value) -> {
            if (!value.matches("[+-]?[0-9]{1,18}")) {
                return "type check ('integer') failed - got '" + value + "'";
            }
            long number = Long.parseLong(value);
            if (number < minimum) {
                return "value must have a minimum value of " + minimum;
            }
            return number > maximum ? "value must have a maximum value of " + maximum : null;
        });
    }

    static ParameterFormat atLeast(int minimum) {
        return integer(minimum, Integer.MAX_VALUE);
    }

    static ParameterFormat oneOf(List<String> words) {
        return described(
                Map.of("enum", words),
                (_, value) -> words.contains(value)
                        ? null
                        : "value '" + value + "' does not have a value in the enumeration '" + String.join(", ", words)
                                + "'");
    }

    default ParameterFormat upTo(int characters) {
        ParameterFormat limited = (name, value) -> value.length() > characters
                ? "value may only be " + characters + " characters long"
                : validate(name, value);
        return described(Map.of("maxLength", characters), described(jsonSchema(), limited));
    }

    private static ParameterFormat like(String what, Predicate<String> isOne) {
        return (_, value) ->
                isOne.test(value) ? null : "invalid format - value does not look like a valid " + what + '\n';
    }
}
