package org.quorate.management;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;

/** Validates the value of a parameter. The error messages are those of Proxmox's pvecm (spec 70 §1.1). */
@FunctionalInterface
public interface ValueFormat {
    String LABEL = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?";

    ValueFormat TEXT = (_, _) -> null;
    ValueFormat FLAG = (_, value) -> value.matches("(?i)[01]|on|off|yes|no|true|false")
            ? null
            : "type check ('boolean') failed - got '" + value + "'";
    ValueFormat NODE = like("node name", value -> value.matches(LABEL)).upTo(63);
    ValueFormat IP = like("IP address", value -> IpAddress.parse(value) != null);
    ValueFormat CIDR = like("CIDR network", value -> Subnet.parse(value) != null);
    ValueFormat FINGERPRINT = (_, value) ->
            value.matches("([A-Fa-f0-9]{2}:){31}[A-Fa-f0-9]{2}") ? null : "value does not match the regex pattern";
    ValueFormat ADDRESS = (_, value) -> value.length() <= 253
                    && (value.matches(LABEL + "(\\." + LABEL + ")*")
                            || (value.matches("[0-9a-fA-F:.]+") && IpAddress.parse(value) != null))
            ? null
            : "invalid format - value does not look like a valid address: " + value + '\n';
    ValueFormat LINK = GivenLink::objection;

    /** Returns an error message, or {@code null} if the value is valid. */
    @Nullable
    String objection(String name, String value);

    static ValueFormat integer(long minimum, long maximum) {
        return (_, value) -> {
            if (!value.matches("[+-]?[0-9]{1,18}")) {
                return "type check ('integer') failed - got '" + value + "'";
            }
            long number = Long.parseLong(value);
            if (number < minimum) {
                return "value must have a minimum value of " + minimum;
            }
            return number > maximum ? "value must have a maximum value of " + maximum : null;
        };
    }

    static ValueFormat atLeast(int minimum) {
        return integer(minimum, Integer.MAX_VALUE);
    }

    static ValueFormat oneOf(List<String> words) {
        return (_, value) -> words.contains(value)
                ? null
                : "value '" + value + "' does not have a value in the enumeration '" + String.join(", ", words) + "'";
    }

    default ValueFormat upTo(int characters) {
        return (name, value) -> value.length() > characters
                ? "value may only be " + characters + " characters long"
                : objection(name, value);
    }

    private static ValueFormat like(String what, Predicate<String> isOne) {
        return (_, value) ->
                isOne.test(value) ? null : "invalid format - value does not look like a valid " + what + '\n';
    }
}
