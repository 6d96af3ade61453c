package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** Why a node relies on Proxmox's locks and times instead of a lease. */
public enum LeaseObstacle implements Keyword {
    NONE(""),
    OFF("the failover time is off"),
    MIXED("not every node has announced Quorate's guard"),
    QUORUM_OPTIONS(
            "corosync.conf has last_man_standing, allow_downscale, auto_tie_breaker or too many nodes, or is not in /etc/pve"),
    VIRTUAL_MACHINE("it is a virtual machine without a fence device"),
    NO_WATCHDOG("it has neither a watchdog nor a fence device"),
    UNREACHABLE("too few guards of other nodes answer"),
    UNKNOWN("of a reason that this release does not know");

    private final String reason;

    LeaseObstacle(String reason) {
        this.reason = reason;
    }

    /** Returns a clause about the node that can follow "because". */
    public String reason() {
        return reason;
    }
}
