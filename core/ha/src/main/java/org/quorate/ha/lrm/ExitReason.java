package org.quorate.ha.lrm;

import org.quorate.ha.Keyword;

/** Why an LRM is asked to end. */
public enum ExitReason implements Keyword {
    /** Only the daemon ends, and the node stays up. */
    RESTART,
    REBOOT,
    SHUTDOWN
}
