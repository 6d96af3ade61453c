package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** What an LRM promises about its node's watchdog. */
public enum GuardState implements Keyword {
    /** The watchdog may be closed. The LRM starts nothing before it has reported another state. */
    RELEASED,
    /** The node is reset unless it renews its agent lock in a majority that has not asked to fence it. */
    ARMED,
    /** The watchdog is open, but any quorum feeds it, as {@code two_node} needs. That proves nothing to another partition. */
    ARMED_WITHOUT_MAJORITY,
    /** The services are contained, or the node is reset, by the end of its lease. */
    LEASED,
    /** The guard contains the services if it can, but no reset is certain. Only a loss of power proves something. */
    LEASED_WITHOUT_RESET;

    public boolean isLeased() {
        return this == LEASED || this == LEASED_WITHOUT_RESET;
    }

    public boolean isArmed() {
        return this == ARMED || this == ARMED_WITHOUT_MAJORITY;
    }
}
