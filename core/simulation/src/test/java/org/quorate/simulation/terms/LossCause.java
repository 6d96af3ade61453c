package org.quorate.simulation.terms;

/**
 * The documented ways to lose a change (docs/internals/filesystem-guarantees.md#what-can-be-lost). The first nine are those
 * of the simulation's {@code StaleWriteCause}.
 */
enum LossCause {
    OVERRIDE,
    LOWERED_VOTES,
    MIXED_GROUP,
    TWO_NODE,
    MOVED_VOTE,
    UNRECORDED_DEPARTURE,
    UNRECORDED_VOTER,
    FORGOTTEN_JOIN,
    UNWITNESSED_TERM,
    /** A node has lost power before the change was on its disk. */
    UNSYNCED_CHANGE
}
