package org.quorate.management;

import java.util.HashMap;
import java.util.Map;

/** Splits Proxmox's {@code NAME=VALUE,NAME=VALUE} into parts that a {@link ParameterSchema} can validate. */
public final class PropertyString {
    private PropertyString() {}

    /** Returns the values by name. A part without a name has the default name, or is its own name if that is empty. */
    public static Map<String, String> parse(String text, String defaultName) {
        Map<String, String> parts = new HashMap<>();
        for (String part : text.strip().split("\\s*,\\s*")) {
            int equals = part.indexOf('=');
            String name = equals >= 0 ? part.substring(0, equals) : defaultName.isEmpty() ? part : defaultName;
            if (!part.isEmpty()) {
                // The values of a repeated part are joined with a comma, which no format accepts.
                parts.merge(name, part.substring(equals + 1), (first, second) -> first + ',' + second);
            }
        }
        return parts;
    }
}
