package org.quorate.ha;

import java.util.List;

/** Describes the values that a property can have. */
public sealed interface ValueSyntax {
    /** 0 or 1. In a file, a key without a value means 1. */
    record Flag() implements ValueSyntax {}

    /** A whole number from 0 up, with at most nine digits. */
    record Count() implements ValueSyntax {}

    /** A whole number between two inclusive bounds. */
    record Range(int least, int most) implements ValueSyntax {}

    /** One of a few words. */
    record OneOf(List<String> words) implements ValueSyntax {
        public OneOf(String... words) {
            this(List.of(words));
        }
    }

    /** Text with a grammar of its own. */
    enum Text implements ValueSyntax {
        COMMENT,
        GROUP,
        PREREQUISITES,
        HEALTH_CHECK,
        INTERFACE,
        RESOURCE_AGENT,
        PARAMETERS,
        FENCE_AGENT,
        FENCE_PARAMETERS,
        DEVICE_NAMES,
        FAILOVER_TIME,
        NODES,
        NODE_NAMES,
        SERVICES
    }
}
