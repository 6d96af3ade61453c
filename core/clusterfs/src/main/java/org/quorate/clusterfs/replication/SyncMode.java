package org.quorate.clusterfs.replication;

import org.quorate.base.log.Level;

/** A member's synchronization mode. Each mode's text is logged when the mode is entered (spec 60 §4.2). */
public enum SyncMode {
    /** The member waits for the first configuration. */
    START(Level.NOTICE, "start cluster connection"),
    /** The member collects the states of all members. */
    START_SYNC(Level.NOTICE, "starting data syncronisation"),
    /** The member applies messages as they arrive. */
    SYNCED(Level.NOTICE, "all data is up to date"),
    /** The member is out of date and receives updates from the leader. */
    UPDATE(Level.NOTICE, "waiting for updates from leader"),
    /** The member leaves the group in order to rejoin it. */
    LEAVE(Level.CRIT, "leaving CPG group"),
    /** Another member uses a newer protocol. The mode lasts until the process is restarted. */
    VERSION_ERROR(Level.CRIT, "detected newer protocol - please update this node"),
    /** This node cannot continue. The mode lasts until the process is restarted. */
    ERROR(Level.CRIT, "serious internal error - stop cluster connection");

    private final Level level;
    private final String text;

    SyncMode(Level level, String text) {
        this.level = level;
        this.text = text;
    }

    Level level() {
        return level;
    }

    String text() {
        return text;
    }

    /** Returns whether the member no longer takes part in the group. */
    public boolean isOut() {
        return compareTo(LEAVE) >= 0;
    }

    /** Returns whether the mode lasts until the process is restarted. */
    public boolean isFinal() {
        return compareTo(LEAVE) > 0;
    }
}
