package org.quorate.services.framework;

/** What every member must wait for before any service of a new ring is activated on any member. */
public interface SyncPrecondition {
    /** A ring with these members is installed. */
    void onRing(int[] members);

    /** Asked at once, and again at each token until it is true. Whoever makes it true asks for the token. */
    boolean isMet();

    /** All members have met it. */
    void onMetByAll();
}
