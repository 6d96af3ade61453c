package org.quorate.services.framework;

/**
 * The leases that the members of a ring grant each other under {@code totem.silence_timeout}, and the two membership changes that follow from
 * them (docs/operating/failures.md). Times are in ns on the node's clock. The defaults are those of a transport without leases.
 */
public interface MemberLeases {
    /** No lease is ever granted or needed. */
    MemberLeases NONE = new MemberLeases() {};

    /** A ring is installed: nodes outside of it get no further lease. */
    default void restrictTo(int[] members) {}

    /** When the last lease ends that this node has granted to a node outside of these members; in the past if there is none. */
    default long grantedToOutsidersUntilNanos(int[] members) {
        return Long.MIN_VALUE;
    }

    /** These members get leases from now on. */
    default void admit(int[] members) {}

    /** Asks the members for leases at once. */
    default void renew() {}

    /** Whether a member that answers pings has yet to grant this node a lease. */
    default boolean isGrantPending() {
        return false;
    }

    /** When the lease from a node ends; {@link Long#MAX_VALUE} for this node and for one that grants no leases. */
    default long heldUntilNanos(int nodeId) {
        return Long.MAX_VALUE;
    }

    /** Begins to form a ring without these members, unless the state of the ring protocol leaves that to the timeouts. */
    default void evict(int[] silent) {}

    /** Leaves the ring for a ring of this node alone. Must not be called while totem delivers. */
    default void isolate() {}
}
