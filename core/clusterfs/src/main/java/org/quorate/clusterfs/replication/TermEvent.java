package org.quorate.clusterfs.replication;

import java.util.Map;
import java.util.Set;

/** An event that changes what a node knows of its last term. {@link LastTermTable} has one row for each. */
public sealed interface TermEvent {
    /**
     * The process has connected to corosync, or has been admitted to the group.
     *
     * @param daemon identifies the corosync process
     */
    record Connected(long daemon) implements TermEvent {}

    /** The process stops cleanly, or has left the group while corosync runs. */
    record Left() implements TermEvent {}

    /** The group's ring has quorum. */
    record Quorate(VoteLayout layout) implements TermEvent {}

    /** corosync has announced a new ring with quorum, and has ended before the process could read its votes. */
    record RingUnread(Set<Integer> ring) implements TermEvent {}

    /**
     * This node has no quorum.
     *
     * @param ring the nodes of the ring in which it has none
     * @param failoverUntil the second on the process's clock until which a QDevice's vote may be on its way
     */
    record QuorumLost(VoteLayout layout, Set<Integer> ring, long failoverUntil) implements TermEvent {}

    /**
     * A round of hellos has passed the stale-files rule, and this member promises the new term.
     *
     * @param version the version of the tree with which the term begins, unsigned
     * @param formerMembers the absent nodes that were members of the newest term in the hellos, or uninformed in it
     * @param storedRings the voters that each member of the previous term has reported to be on its disk
     * @param ofMinority the members whose disks may still show the term of a minority
     * @param wasOfMajority whether the last term whose tree this member adopted was that of a majority
     * @param witness the ID of the record that all hellos have named; 0 if there is none
     * @param isQuorate false if this node has lost quorum since the hellos were sent
     */
    record Promised(
            long number,
            Set<Integer> members,
            long version,
            VoteLayout layout,
            long daemon,
            Set<Integer> formerMembers,
            Map<Integer, Set<Integer>> storedRings,
            Set<Integer> ofMinority,
            boolean wasOfMajority,
            long witness,
            boolean isQuorate)
            implements TermEvent {}

    /** A member has sent its state, which it does only after its promise. */
    record PromiseSeen(int node, VoteLayout layout) implements TermEvent {}

    /** This member has the tree of the term that it promised. The version is unsigned, and the witness is that of the promise. */
    record Adopted(long version, long witness) implements TermEvent {}

    /** qnetd has stored that the peer misses a term of this node. */
    record PeerHeldBack() implements TermEvent {}

    /** The other of these two nodes has gone on alone, or may have done so by a record that qnetd has lost. */
    record Outdated(Set<Integer> nodes) implements TermEvent {}

    /** A group with another release may write, and has no terms. */
    record Mixed() implements TermEvent {}

    /** An operator has run {@code quorate fs accept-stale}. */
    record Overridden() implements TermEvent {}

    /** Another node's process has stored its clean stop. */
    record Goodbye(int node) implements TermEvent {}

    /** Another node's process has sent a message, so it runs again. */
    record Alive(int node) implements TermEvent {}
}
