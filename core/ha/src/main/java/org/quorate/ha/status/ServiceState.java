package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** The state of a service in manager_status (spec 75 §5). */
public enum ServiceState implements Keyword {
    REQUEST_START,
    REQUEST_START_BALANCE,
    STARTED,
    REQUEST_STOP,
    STOPPED,
    MIGRATE,
    RELOCATE,
    /** The service is unmanaged while its LRM restarts or HA is disarmed. Its processes are not paused. */
    FREEZE,
    FENCE,
    RECOVERY,
    ERROR;

    /** Returns whether the LRM is to take the service to its target. */
    public boolean isMove() {
        return this == MIGRATE || this == RELOCATE || this == REQUEST_START_BALANCE;
    }

    /** Returns whether an LRM needs its lock and its watchdog for a service in this state. */
    public boolean isActive() {
        return this != STOPPED && this != FREEZE && this != ERROR && this != REQUEST_START;
    }
}
