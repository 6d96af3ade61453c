package org.quorate.ha;

/** What the guard does with a service when its node cannot renew its lease. */
public enum OnIsolation implements Keyword {
    /** The processes are paused if nothing of them can reach shared storage afterwards, and killed otherwise. */
    AUTO,
    /** The processes are paused, and continue if no other node has taken the service over. */
    FREEZE,
    /** The processes are killed, and their connections and mounts are removed. */
    KILL,
    /** The watchdog resets the node. */
    RESET;

    /** Returns whether the processes may outlast a containment. */
    public boolean mayPause() {
        return this == AUTO || this == FREEZE;
    }
}
