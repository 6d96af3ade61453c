package org.quorate.knet;

/** The state of the leases between this node and one host, in both directions. {@link MembershipLeases} changes it. All times are on this node's clock. */
final class MembershipLease {
    /** A time far in the past. It uses only half the range, so that differences do not overflow. */
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    // ---- what this node grants to the host

    /** Whether the host is in this node's ring, so that its requests are granted. */
    boolean isMember;

    /**
     * The time from which the host counts as silent, unless it answers a ping first. No lease granted to it extends
     * beyond this time.
     */
    long silentFromNanos = LONG_AGO;

    /** The latest expiry of any lease that this node has granted to the host. */
    long grantedUntilNanos = LONG_AGO;

    /** Whether the host's last ping said that it depends on this node's leases. */
    boolean isHolder;

    /** The digest of the silent members in the host's last pong. */
    int reportedSilence;

    /**
     * Whether the host left the ring while it was silent and has answered no ping since, so that its messages are
     * dropped.
     */
    boolean isIgnored;

    // ---- what the host grants to this node

    /** Whether the host grants leases, and so may take part in an early eviction of this node. */
    boolean isGrantor;

    /** The time at which the lease from the host expires. */
    long heldUntilNanos = LONG_AGO;

    /** Whether the lease has been renewed ahead of schedule since the last tick. */
    boolean isRenewedEarly;

    /** The send time of the newest ping that the host has answered. */
    long answeredPingNanos = LONG_AGO;
}
