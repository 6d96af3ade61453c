package org.quorate.services.framework;

/** Reports the conditions under which the node holds back the multicasts of all its clients (spec 40 §6.2). */
public interface ClientFlowControl {
    /** Returns whether a synchronisation is in progress, or none has completed yet. */
    boolean isInSync();

    /** Returns whether the ring's send queue is so full that clients may be held back. */
    boolean isCongested();
}
