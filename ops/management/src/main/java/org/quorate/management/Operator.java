package org.quorate.management;

import java.io.IOException;

/** Who has asked for a change: somebody at a terminal, or a log. */
@FunctionalInterface
public interface Operator {
    /** A line of progress. */
    void tell(String line);

    /** The beginning of a line, which the next {@link #tell} ends. */
    default void begin(String words) {
        tell(words);
    }

    /** A line that must not be overlooked. */
    default void warn(String line) {
        tell(line);
    }

    /** A line that the original does not print. */
    default void advise(String line) {
        if (!wantsClassic()) {
            tell(line);
        }
    }

    /** Whether things are to be done and said as by the original. */
    default boolean wantsClassic() {
        return false;
    }

    /** Whether the answer is {@code yes}; never where nobody can answer. */
    default boolean confirms(String question) throws IOException {
        return false;
    }

    /** Asks without showing the answer. */
    default String password(String question) throws IOException {
        throw new Refusal("EOF while reading password");
    }
}
