package org.quorate.services.framework;

/** A condition that every member must meet before any service of a new ring is activated on any member. */
public interface SyncPrecondition {
    /** Reports that a ring with these members has been installed. */
    void onRing(int[] members);

    /**
     * Returns whether the condition is met. It is called at once, and again at each token until it returns true. The
     * code that makes it true must request the token.
     */
    boolean isMet();

    /** Reports that all members have met the condition. */
    void onMetByAll();
}
