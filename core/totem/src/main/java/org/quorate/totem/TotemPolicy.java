package org.quorate.totem;

/** The choices of Totem that no configuration can change. Every running node uses the defaults. */
public interface TotemPolicy {
    TotemPolicy DEFAULT = new TotemPolicy() {};

    /**
     * Returns whether a sender stays within one token visit of the other members. It then withholds the packets that
     * follow the token from its own clients, and obeys {@link OrderedSender#excludeFromLinger}.
     */
    default boolean staysWithinOneVisit() {
        return true;
    }
}
