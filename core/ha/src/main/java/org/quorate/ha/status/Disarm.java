package org.quorate.ha.status;

import java.util.Map;

/**
 * The operator's request to release all watchdogs (spec 75 §4.4).
 *
 * @param mode {@code freeze} or {@code ignore}
 * @param complete whether all LRMs have released theirs
 * @param unknownMembers the members that are not known, as JSON
 */
public record Disarm(String mode, boolean complete, Map<String, String> unknownMembers) {
    public Disarm(String mode, boolean complete) {
        this(mode, complete, Map.of());
    }

    /** Returns whether the operator may start, stop and move services by hand meanwhile. */
    public boolean ignoresServices() {
        return mode.equals("ignore");
    }

    /** Returns {@code disarming} or {@code disarmed}. */
    public String state() {
        return complete ? "disarmed" : "disarming";
    }
}
