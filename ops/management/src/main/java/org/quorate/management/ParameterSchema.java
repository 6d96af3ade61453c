package org.quorate.management;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.LinkParameters;

/**
 * Declares the parameters that a command or a request accepts, and validates their values.
 *
 * @param required the names of the mandatory parameters, in command-line order
 */
public record ParameterSchema(SortedMap<String, ParameterFormat> formats, List<String> required) {
    public static final ParameterSchema NONE = new ParameterSchema(new TreeMap<>(), List.of());

    /** The highest node id that knet supports. */
    private static final int MAX_NODE_ID = 65535;

    private static final int MAX_VOTES = 65535;

    /** Returns the parameters that describe an entry of the node list: links, node id and votes. */
    public static ParameterSchema ofNode(int leastVotes) {
        return NONE.withLinks()
                .optional("nodeid", ParameterFormat.integer(1, MAX_NODE_ID))
                .optional("votes", ParameterFormat.integer(leastVotes, MAX_VOTES));
    }

    public ParameterSchema optional(String name, ParameterFormat format) {
        SortedMap<String, ParameterFormat> more = new TreeMap<>(formats);
        more.put(name, format);
        return new ParameterSchema(more, required);
    }

    public ParameterSchema required(String name, ParameterFormat format) {
        return new ParameterSchema(
                optional(name, format).formats,
                Stream.concat(required.stream(), Stream.of(name)).toList());
    }

    public ParameterSchema flag(String name) {
        return optional(name, ParameterFormat.FLAG);
    }

    public ParameterSchema withLinks() {
        ParameterSchema more = this;
        for (int link = 0; link < LinkParameters.MAX_LINKS; link++) {
            more = more.optional("link" + link, ParameterFormat.LINK);
        }
        return more;
    }

    /**
     * Validates the values. This is the only way to obtain a {@link ValidatedParameters}, so every value in one has a valid format.
     */
    public ValidatedParameters check(Map<String, String> values) throws OperationException {
        Map<String, String> objections = validate(values);
        if (!objections.isEmpty()) {
            throw new OperationException(
                    OperationException.Kind.PARAMETER, "Parameter verification failed.", objections);
        }
        return new ValidatedParameters(values);
    }

    /** Returns an error message for each parameter that is missing, unknown or invalid. */
    public Map<String, String> validate(Map<String, String> values) {
        Map<String, String> objections = new TreeMap<>();
        required.stream()
                .filter(name -> !values.containsKey(name))
                .forEach(name -> objections.put(name, "property is missing and it is not optional"));
        values.forEach((name, value) -> {
            ParameterFormat format = formats.get(name);
            String objection = format == null ? "property is not defined in schema" : format.validate(name, value);
            if (objection != null) {
                objections.put(name, objection);
            }
        });
        return objections;
    }
}
