package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** The state of a local resource manager (spec 75 §7.2). */
public enum LrmState implements Keyword {
    WAIT_FOR_AGENT_LOCK,
    ACTIVE,
    MAINTENANCE,
    LOST_AGENT_LOCK
}
