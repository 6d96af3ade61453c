package org.quorate.ha.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.HaException;

/** Reads the parameters of a resource agent or a fence agent, such as {@code device=/dev/sdb1 options='ro,noatime'}. */
public final class AgentParameters {
    /** Nothing in a value is special, apart from the quotes around it. */
    private static final Pattern PAIR =
            Pattern.compile("([A-Za-z_][A-Za-z0-9_]*+)=(?:'([^']*+)'|\"([^\"]*+)\"|((?!['\"])[^ ]*+))(?: ++|$)");

    private AgentParameters() {}

    /**
     * Returns the values by name, in their order.
     *
     * @throws HaException if the text is malformed; the message does not quote it, because it may contain a password
     */
    public static Map<String, String> parse(String text) {
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new HaException("the parameters cannot contain control characters");
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        Matcher pair = PAIR.matcher(text);
        for (int at = 0; at < text.length(); at = pair.end()) {
            if (!pair.region(at, text.length()).lookingAt()) {
                throw new HaException(
                        "expected NAME=VALUE at character " + (at + 1) + "; put a value with spaces in quotes");
            }
            String value =
                    pair.group(2) != null ? pair.group(2) : pair.group(3) != null ? pair.group(3) : pair.group(4);
            if (parameters.put(pair.group(1), value) != null) {
                throw new HaException("the parameter '" + pair.group(1) + "' is given twice");
            }
        }
        return Collections.unmodifiableMap(parameters);
    }
}
