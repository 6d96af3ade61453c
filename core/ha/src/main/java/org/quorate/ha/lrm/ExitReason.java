package org.quorate.ha.lrm;

import org.quorate.ha.Keyword;

/** Why an LRM is asked to end. */
public enum ExitReason implements Keyword {
    /** Only the manager ends. Services under a lease stay with the guard; otherwise this is the same as {@link #RESTART}. */
    DETACH,
    /** The manager and the guard end, and the node stays up. */
    RESTART,
    REBOOT,
    SHUTDOWN
}
