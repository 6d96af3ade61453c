package org.quorate.posix.event;

/** The signals that a daemon reacts to (spec 50 §2.3) and that the JVM lets it handle. */
public enum ProcessSignal {
    TERMINATE("TERM", 1),
    INTERRUPT("INT", 2),
    HANGUP("HUP", 4),
    USER_2("USR2", 8);

    final String shortName;
    final int bit;

    ProcessSignal(String shortName, int bit) {
        this.shortName = shortName;
        this.bit = bit;
    }
}
