package org.quorate.simulation.timeline;

import java.util.List;

/**
 * The state of a node during a period of a run.
 *
 * @param fromNanos the start of the period in virtual time
 * @param members the members that the node saw, including itself; empty before its first ring
 */
public record NodeTimelineState(long fromNanos, Kind kind, List<Integer> members) {
    /** The states, with the names that an operator uses for them. */
    public enum Kind {
        DOWN("down"),
        PAUSED("paused"),
        NO_QUORUM("no quorum"),
        QUORATE("quorate");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    public NodeTimelineState {
        members = List.copyOf(members);
    }
}
