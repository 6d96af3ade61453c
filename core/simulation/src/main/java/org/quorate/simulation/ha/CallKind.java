package org.quorate.simulation.ha;

/** The kinds of calls that a daemon makes to its machine. A script can pause the daemon just before one. */
public enum CallKind {
    /** Any call, including those of the other kinds. */
    CALL,
    /** Reading the monotonic or the wall clock. */
    CLOCK,
    /** Taking, renewing or releasing a lock. */
    LOCK,
    /** The rename that publishes a file or moves a guest. */
    RENAME,
    /** Opening, updating or closing the watchdog, or a request that changes something in the guard. */
    WATCHDOG,
    /** Handing a job to a worker. */
    JOB,
    /** A worker's start, stop or move of a service. Only that worker pauses, while its LRM goes on. */
    ACTION
}
