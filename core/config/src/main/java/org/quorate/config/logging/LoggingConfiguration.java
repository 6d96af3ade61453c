package org.quorate.config.logging;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code logging} section (spec 50 §7.1).
 *
 * @param fileline whether lines show the source file and line
 * @param functionName whether lines show the function
 * @param blackbox whether the flight recorder keeps lines
 * @param defaults the settings of subsystems without a section of their own
 * @param subsystems the complete settings of the other subsystems, by the tag in the brackets of a log line; it may
 *     contain tags that do not exist
 */
public record LoggingConfiguration(
        Timestamp timestamp,
        boolean fileline,
        boolean functionName,
        boolean blackbox,
        LogSettings defaults,
        SortedMap<String, LogSettings> subsystems) {
    /** The settings that the daemon uses before a file is read, and that an empty section selects. */
    public static final LoggingConfiguration DEFAULT =
            new LoggingConfiguration(Timestamp.HIRES, false, false, true, LogSettings.DEFAULT, new TreeMap<>());

    public LoggingConfiguration {
        subsystems = Collections.unmodifiableSortedMap(new TreeMap<>(subsystems));
    }

    /** Returns the settings of a subsystem. */
    public LogSettings of(String subsystem) {
        return subsystems.getOrDefault(subsystem, defaults);
    }

    /** The timestamp formats of log lines. */
    public enum Timestamp {
        OFF,
        /** Timestamps have a resolution of one second. */
        ON,
        /** Timestamps have a resolution of one millisecond. */
        HIRES
    }
}
