package org.quorate.management;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code --linkN}: {@code [address=]HOST[,priority=N]}.
 *
 * @param priority the link priority, or 0 if none is given
 */
public record LinkArgument(String address, int priority) {
    static LinkArgument of(String checked) {
        Map<String, String> parts = PropertyString.parse(checked, "address");
        return new LinkArgument(
                parts.getOrDefault("address", ""), Integer.parseInt(parts.getOrDefault("priority", "0")));
    }

    static @Nullable String validate(String name, String text) {
        ParameterSchema parameterSchema = ParameterSchema.NONE
                .required("address", ParameterFormat.ADDRESS)
                .optional("priority", ParameterFormat.integer(0, 255));
        StringBuilder lines = new StringBuilder();
        parameterSchema
                .validate(PropertyString.parse(text, "address"))
                .forEach((part, objection) -> lines.append(name + '.' + part + ": " + objection + '\n'));
        return lines.isEmpty() ? null : "invalid format - format error\n" + lines;
    }
}
