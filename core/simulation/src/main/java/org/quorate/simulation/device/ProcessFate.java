package org.quorate.simulation.device;

/** What can happen to the process of a device or a server. */
public enum ProcessFate {
    /** SIGKILL: its connections are closed. */
    KILLED,
    /** It is gone, and the other ends of its connections are not told, as when a machine loses power. */
    LOST,
    /** With nothing of its former state. */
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
