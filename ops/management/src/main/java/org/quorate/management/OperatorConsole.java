package org.quorate.management;

import java.io.IOException;

/** Receives the output of an operation and answers its prompts. It is either a terminal or a log. */
@FunctionalInterface
public interface OperatorConsole {
    /** Prints a progress line. */
    void print(String line);

    /** Prints the beginning of a line, which the next {@link #print} completes. */
    default void begin(String words) {
        print(words);
    }

    /** Prints a warning. */
    default void warn(String line) {
        print(line);
    }

    /** Prints a line that Proxmox's pvecm does not print. The line is omitted in classic mode. */
    default void advise(String line) {
        if (!wantsClassic()) {
            print(line);
        }
    }

    /** Returns whether operations must behave and print exactly like Proxmox's pvecm (classic mode). */
    default boolean wantsClassic() {
        return false;
    }

    /** Asks a question and returns whether the answer is {@code yes}. Returns false if there is nobody to answer. */
    default boolean confirms(String question) throws IOException {
        return false;
    }

    /** Prompts for a secret without echoing it. */
    default String password(String question) throws IOException {
        throw new OperationException("EOF while reading password");
    }
}
