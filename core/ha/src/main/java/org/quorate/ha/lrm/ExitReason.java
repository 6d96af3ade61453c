package org.quorate.ha.lrm;

import org.quorate.ha.Keyword;

/** Why an LRM is asked to end. */
public enum ExitReason implements Keyword {
    /** The manager is restarted or upgraded. Services under a lease stay with the guard; otherwise this is the same as {@link #RESTART}. */
    DETACH,
    /** The manager ends, and releases its lease or its watchdog. The node stays up. */
    RESTART,
    /** The same as {@link #RESTART}, but the guard is to stop afterwards, and would kill the services that it still has then. */
    STOP_WITH_GUARD,
    REBOOT,
    SHUTDOWN;

    /** Returns whether only the manager ends, while the node stays up. */
    boolean isRestart() {
        return this != REBOOT && this != SHUTDOWN;
    }
}
