package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** Why the safe policy does not recover the services of a fenced node yet. */
public enum FenceWait implements Keyword {
    /** This ends by itself. */
    TIMEOUT("its watchdog or its lock has not expired yet"),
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
        return this != TIMEOUT;
    }
}
