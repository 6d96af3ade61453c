package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** Why the safe policy does not recover the services of a fenced node yet. */
public enum FenceWait implements Keyword {
    /** This ends by itself. */
    TIMEOUT("its watchdog or its lock has not expired yet"),
    /** This ends by itself, unless the node still renews its lease with other nodes. */
    LEASE("its lease has not expired yet"),
    /** This ends by itself. */
    POWER("its fence device is about to switch it off"),
    POWER_FAILED("its fence device has failed to switch it off"),
    NO_RESET("no watchdog is certain to reset it"),
    VIRTUAL_MACHINE("it is a virtual machine, which may only be paused"),
    LEASE_UNPROVEN("too few guards confirm that its lease has expired"),
    UNGUARDED("it may run services that no watchdog guards"),
    NO_TAKEOVER("both sides of a partition can have quorum, so its watchdog proves nothing"),
    NO_MAJORITY("this partition has no majority of the configured votes");

    private final String reason;

    FenceWait(String reason) {
        this.reason = reason;
    }

    /** Returns a clause about the node that can follow "because". */
    public String reason() {
        return reason;
    }

    /** Returns whether the wait lasts until the node returns or is confirmed to be off. */
    public boolean needsProof() {
        return this != TIMEOUT && this != LEASE && this != POWER;
    }
}
