package org.quorate.services.framework;

/**
 * Gives access to the leases that the members of a ring grant each other under {@code totem.silence_timeout}, and to
 * the two membership changes that follow from them (docs/internals/failure-detection.md). Times are in ns on the node's clock.
 * The default methods describe a transport without leases.
 */
public interface MemberLeases {
    /** An implementation in which no lease is ever granted or needed. */
    MemberLeases NONE = new MemberLeases() {};

    /** Stops granting leases to nodes outside the ring that has just been installed. */
    default void restrictTo(int[] members) {}

    /**
     * Returns when the last lease that this node has granted to a non-member expires, or a time in the past if there is
     * none.
     */
    default long grantedToOutsidersUntilNanos(int[] members) {
        return Long.MIN_VALUE;
    }

    /** Grants leases to these members from now on. */
    default void admit(int[] members) {}

    /** Asks the members for leases at once. */
    default void renew() {}

    /** Returns whether a member that answers pings has yet to grant this node a lease. */
    default boolean isGrantPending() {
        return false;
    }

    /**
     * Returns when the lease from a node expires, or {@link Long#MAX_VALUE} for this node and for one that grants no
     * leases.
     */
    default long heldUntilNanos(int nodeId) {
        return Long.MAX_VALUE;
    }

    /** Begins to form a ring without these members, unless the state of the ring protocol leaves that to the timeouts. */
    default void evict(int[] silent) {}

    /** Leaves the ring and forms a single-node ring. It must not be called during a delivery from totem. */
    default void isolate() {}
}
