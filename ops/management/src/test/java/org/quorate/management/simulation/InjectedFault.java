package org.quorate.management.simulation;

/** What happens to one call of an operation. */
enum InjectedFault {
    /** The calling process gets SIGKILL before the call. */
    KILL,
    /**
     * The calling process gets SIGKILL, and the operator starts the recovery at once, before any reload or background
     * work.
     */
    KILL_AND_RETRY,
    /** The command gets SIGINT before the call, so calls that wait fail until it clears the interrupt. */
    INTERRUPT,
    /** The calling machine loses its power before the call, and boots 30 s later. */
    POWER_CUT,
    /** The same happens to another machine that takes part. */
    POWER_CUT_OF_PEER,
    /** The calling machine is reset before the call, and is back before the other nodes make up for its reload. */
    RESET,
    /** The call fails and has no effect. */
    ERROR,
    /** The call has its effect and fails nevertheless, as when its answer is lost. */
    ERROR_AFTER_EFFECT
}
