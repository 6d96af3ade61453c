package org.quorate.ha.config;

import org.quorate.ha.HaException;
import org.quorate.ha.Keyword;

/** The state in which the operator wants a service to be. */
public enum RequestedState implements Keyword {
    STARTED,
    /** The service does not run, but is still moved away from a lost node. */
    STOPPED,
    /** The service does not run and is not moved. This also clears the state {@code error}. */
    DISABLED,
    /** The manager leaves the service alone. */
    IGNORED;

    /** Reads the property {@code state}, for which {@code enabled} is an old spelling of {@code started}. */
    public static RequestedState parse(String word) {
        return word.equals("enabled")
                ? STARTED
                : Keyword.find(RequestedState.class, word)
                        .orElseThrow(() -> new HaException("unknown state '" + word + "'"));
    }
}
