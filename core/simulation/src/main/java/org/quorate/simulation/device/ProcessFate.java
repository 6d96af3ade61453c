package org.quorate.simulation.device;

/** What can happen to a corosync-qdevice or qnetd process. */
public enum ProcessFate {
    /** The process gets SIGKILL, and its connections are closed. */
    KILLED,
    /** The process disappears without closing its connections, as when a machine loses power. */
    LOST,
    /** The process starts, without any of its previous state. */
    STARTED,
    PAUSED,
    RESUMED;

    void applyTo(Actor actor, Runnable start) {
        switch (this) {
            case KILLED, LOST -> actor.end(this == KILLED);
            case PAUSED, RESUMED -> actor.isPaused = this == PAUSED;
            case STARTED -> {
                if (!actor.isAlive()) {
                    start.run();
                }
            }
        }
    }
}
