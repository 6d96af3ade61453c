package org.quorate.management;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.LinkParameters;

/**
 * The parameters that a command or a request takes.
 *
 * @param required in the order in which a command line has them
 */
public record Signature(SortedMap<String, ValueFormat> formats, List<String> required) {
    public static final Signature NONE = new Signature(new TreeMap<>(), List.of());

    /** knet has no higher one. */
    private static final int MAX_NODE_ID = 65535;

    private static final int MAX_VOTES = 65535;

    /** Of a node in the node list. */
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

    /** The only way to {@link Given}: what is in one has its format. */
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
