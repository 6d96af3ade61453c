package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** What a local resource manager asks of the master. */
public enum LrmMode implements Keyword {
    ACTIVE,
    /** The master is to give the node's services the state {@code freeze}, in which they are unmanaged. */
    RESTART,
    /** The node goes down, and the master is to recover its services. */
    SHUTDOWN,
    MAINTENANCE,
    DISARM,
    /** The file is missing, or has a mode that this release does not know. */
    UNKNOWN
}
