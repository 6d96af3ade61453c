package org.quorate.config.audit;

/**
 * Something wrong with a configuration.
 *
 * @param line counted from 1; 0 if it is about the whole file, or about what the file lacks
 * @param key as the map has it; empty if it is about none
 */
public record Problem(Kind kind, String file, int line, String key, String what, String remedy) {
    /** In the order in which they are told. */
    public enum Kind {
        /** No node starts with the file. */
        ERROR,
        /** No node starts with it on this machine. */
        MACHINE_ERROR,
        /** A node starts, but its quorum device does not. */
        DEVICE_ERROR,
        /** A node starts, but may not do what was meant. */
        WARNING
    }

    public boolean isError() {
        return kind != Kind.WARNING;
    }

    /** {@code FILE:LINE}, as editors take it. */
    public String place() {
        return line == 0 ? file : file + ':' + line;
    }
}
