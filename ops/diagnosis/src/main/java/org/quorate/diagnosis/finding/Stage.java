package org.quorate.diagnosis.finding;

/** Checks run in this order, and findings of one severity are shown in it: causes come before what they cause. */
public enum Stage {
    /** Something is under way, and explains what would else look wrong. */
    TRANSITION,
    /** A process or its disk stands still. */
    STANDSTILL,
    CONFIGURATION,
    SERVICE,
    NETWORK,
    MACHINE,
    /** Told only where no cause was found. */
    SYMPTOM,
    /** A symptom that other symptoms explain, too. */
    UNEXPLAINED,
    CONSEQUENCE,
    /** What the next failure would do. */
    RISK,
    /** It has happened, and may again. */
    PAST
}
