package org.quorate.engine;

/**
 * The state of a node that survives a crash.
 *
 * @param ringSequence at least the sequence of the last ring entered, from {@code ringid_<nodeid>}; 0 for a new node
 *     (spec 20 §6)
 * @param expectedVotesTracking the barrier from {@code ev_tracking}; 0 if there is none (spec 30 §4.9)
 */
public record PersistentNodeState(long ringSequence, int expectedVotesTracking) {
    /** The state of a node that has never been in a ring. */
    public static final PersistentNodeState NEW = new PersistentNodeState(0, 0);
}
