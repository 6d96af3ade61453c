package org.quorate.simulation.device;

/** What can happen to a corosync-qdevice or qnetd process. */
public enum ProcessLifecycleAction {
    /** The process gets SIGKILL, and its connections are closed. */
    KILLED,
    /** The process disappears without closing its connections, as when a machine loses power. */
    LOST,
    /** The process starts, without any of its previous state. */
    STARTED,
    PAUSED,
    RESUMED;

    void applyTo(SimulatedEventLoop loop, Runnable start) {
        switch (this) {
            case KILLED, LOST -> loop.end(this == KILLED);
            case PAUSED, RESUMED -> loop.isPaused = this == PAUSED;
            case STARTED -> {
                if (!loop.isAlive()) {
                    start.run();
                }
            }
        }
    }
}
