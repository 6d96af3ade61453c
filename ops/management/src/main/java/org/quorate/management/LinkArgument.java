package org.quorate.management;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code --linkN}: {@code [address=]HOST[,priority=N]}.
 *
 * @param priority the link priority, or 0 if none is given
 */
public record LinkArgument(String address, int priority) {
    static LinkArgument of(String checked) {
        Map<String, String> parts = parts(checked);
        return new LinkArgument(
                parts.getOrDefault("address", ""), Integer.parseInt(parts.getOrDefault("priority", "0")));
    }

    static @Nullable String validate(String name, String text) {
        ParameterSchema parameterSchema = ParameterSchema.NONE
                .required("address", ParameterFormat.ADDRESS)
                .optional("priority", ParameterFormat.integer(0, 255));
        StringBuilder lines = new StringBuilder();
        parameterSchema
                .validate(parts(text))
                .forEach((part, objection) -> lines.append(name + '.' + part + ": " + objection + '\n'));
        return lines.isEmpty() ? null : "invalid format - format error\n" + lines;
    }

    private static Map<String, String> parts(String text) {
        Map<String, String> parts = new HashMap<>();
        for (String part : text.split(",")) {
            int equals = part.indexOf('=');
            // The values of a repeated part are joined with a comma, which no format accepts.
            parts.merge(
                    equals < 0 ? "address" : part.substring(0, equals),
                    part.substring(equals + 1),
                    (first, second) -> first + ',' + second);
        }
        return parts;
    }
}
