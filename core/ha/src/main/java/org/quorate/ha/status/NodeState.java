package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** The state of a node in manager_status. */
public enum NodeState implements Keyword {
    ONLINE,
    /** The node works, but its services are moved away. */
    MAINTENANCE,
    /** The node is not in the master's partition. */
    UNKNOWN,
    /** The node must stop its services, and may not renew its lock. */
    FENCE,
    /** The node was removed from the cluster. */
    GONE
}
