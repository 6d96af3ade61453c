package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** A reason why two partitions could both have quorum. While there is one, a watchdog proves nothing about another node. */
public enum QuorumRelaxation implements Keyword {
    NONE(""),
    TWO_NODE("two_node is set"),
    LAST_MAN_STANDING("last_man_standing is set"),
    ALLOW_DOWNSCALE("allow_downscale is set"),
    LOWERED_EXPECTED_VOTES("the expected votes were lowered");

    private final String reason;

    QuorumRelaxation(String reason) {
        this.reason = reason;
    }

    /** Returns a clause that can follow "because". */
    public String reason() {
        return reason;
    }

    /** Returns whether corosync.conf says so, which every node therefore knows. */
    public boolean isConfigured() {
        return this != NONE && this != LOWERED_EXPECTED_VOTES;
    }
}
