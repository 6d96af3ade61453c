package org.quorate.clusterfs.commit;

/**
 * The grounds on which a group may write, from the weakest to the strongest. The ordinals are part of the wire format.
 */
public enum WriteAuthority {
    /** The group may not write. */
    NONE,
    /** The ring is quorate only because an operator has changed the votes, so another partition may be quorate, too. */
    FORCED,
    /** The ring is quorate, but some of its votes come from a QDevice, a tie breaker or nodes that run no file system. */
    QUORUM,
    /** The members themselves have more than half of the nodes' configured votes. Any two such groups have a node in common. */
    MAJORITY
}
