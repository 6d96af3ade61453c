package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** What the safe policy knows about who may have started a service on its node. It is the member {@code quorate} of an entry. */
public enum RunState implements Keyword {
    /** The service may run without its LRM knowing, because it was just added, migrated live, or ignored. */
    UNKNOWN,
    /** The service is a new unit, and the master waits for every node to say whether it runs there. Its node is provisional. */
    PROBING,
    /** The LRM knows the service if it runs, and nothing else can start it. */
    LRM,
    /** The service is known not to run, and no LRM was told to start it since. */
    STOPPED
}
