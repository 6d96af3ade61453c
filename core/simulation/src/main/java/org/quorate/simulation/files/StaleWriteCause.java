package org.quorate.simulation.files;

/** The documented reasons for which a node may write although it has missed commits (docs/internals/filesystem-guarantees.md#what-can-be-lost). */
enum StaleWriteCause {
    /** An operator has ended the wait with {@code quorate fs accept-stale}. */
    OVERRIDE,
    /** An operator or {@code last_man_standing} has lowered the expected votes. */
    LOWERED_VOTES,
    /** The node has been in a group with another release. */
    MIXED_GROUP,
    /** With {@code two_node}, the node has had quorum in a ring without its peer. */
    TWO_NODE,
    /**
     * A QDevice, a tie breaker or {@code two_node} gave quorum to a partition that wrote, and this node saw no break in
     * its own quorum. With a QDevice, up to 60 s without quorum are no break. Two nodes with a
     * witness that they trust have no such excuse.
     */
    MOVED_VOTE,
    /**
     * The node's pmxcfs was killed or evicted, others committed with its vote, and its corosync ended before its disk
     * showed that pmxcfs had left.
     */
    UNRECORDED_DEPARTURE,
    /** The node failed before its disk showed a new voter without pmxcfs, and others committed with that vote. */
    UNRECORDED_VOTER,
    /** The node wrote without a majority, and a power loss has erased the record that others joined it. */
    FORGOTTEN_JOIN,

    /** qnetd could not store a record, and has restarted. */
    UNWITNESSED_TERM;

    /** Returns whether any synced write may be lost, regardless of the group that made it. */
    boolean mayLoseSyncedWrites() {
        return switch (this) {
            case OVERRIDE, LOWERED_VOTES, MIXED_GROUP, TWO_NODE, MOVED_VOTE, UNWITNESSED_TERM -> true;
            case UNRECORDED_DEPARTURE, UNRECORDED_VOTER, FORGOTTEN_JOIN -> false;
        };
    }
}
