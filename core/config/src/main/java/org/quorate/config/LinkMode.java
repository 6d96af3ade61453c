package org.quorate.config;

/** Selects how data is distributed over the links to one host (spec 10 §5.1). */
public enum LinkMode {
    /** Sends all data on the best link. */
    PASSIVE,
    /** Sends all data on every link. */
    ACTIVE,
    /** Sends each message on the next link in turn (round robin). */
    RR
}
