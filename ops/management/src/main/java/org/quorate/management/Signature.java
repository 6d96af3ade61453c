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
public record Signature(SortedMap<String, ValueFormat> formats, List<String> required) {
    public static final Signature NONE = new Signature(new TreeMap<>(), List.of());

    /** The highest node id that knet supports. */
    private static final int MAX_NODE_ID = 65535;

    private static final int MAX_VOTES = 65535;

    /** Returns the parameters that describe an entry of the node list: links, node id and votes. */
    public static Signature ofNode(int leastVotes) {
        return NONE.withLinks()
                .optional("nodeid", ValueFormat.integer(1, MAX_NODE_ID))
                .optional("votes", ValueFormat.integer(leastVotes, MAX_VOTES));
    }

    public Signature optional(String name, ValueFormat format) {
        SortedMap<String, ValueFormat> more = new TreeMap<>(formats);
        more.put(name, format);
        return new Signature(more, required);
    }

    public Signature required(String name, ValueFormat format) {
        return new Signature(
                optional(name, format).formats,
                Stream.concat(required.stream(), Stream.of(name)).toList());
    }

    public Signature flag(String name) {
        return optional(name, ValueFormat.FLAG);
    }

    public Signature withLinks() {
        Signature more = this;
        for (int link = 0; link < LinkParameters.MAX_LINKS; link++) {
            more = more.optional("link" + link, ValueFormat.LINK);
        }
        return more;
    }

    /**
     * Validates the values. This is the only way to obtain a {@link Given}, so every value in one has a valid format.
     */
    public Given check(Map<String, String> values) throws Refusal {
        Map<String, String> objections = objections(values);
        if (!objections.isEmpty()) {
            throw new Refusal(Refusal.Kind.PARAMETER, "Parameter verification failed.", objections);
        }
        return new Given(values);
    }

    Map<String, String> objections(Map<String, String> values) {
        Map<String, String> objections = new TreeMap<>();
        required.stream()
                .filter(name -> !values.containsKey(name))
                .forEach(name -> objections.put(name, "property is missing and it is not optional"));
        values.forEach((name, value) -> {
            ValueFormat format = formats.get(name);
            String objection = format == null ? "property is not defined in schema" : format.objection(name, value);
            if (objection != null) {
                objections.put(name, objection);
            }
        });
        return objections;
    }
}
