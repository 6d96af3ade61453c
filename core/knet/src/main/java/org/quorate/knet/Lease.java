package org.quorate.knet;

/** The state of the leases between this node and one host, in both directions. {@link Leases} changes it. All times are on this node's clock. */
final class Lease {
    /** Half the range, so that differences do not wrap. */
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    // ---- what this node grants to the host

    /** The host is in this node's ring, so its requests are granted. */
    boolean isMember;

    /** The host is silent from then on, unless it answers a ping first. No lease that it is granted reaches further. */
    long silentFromNanos = LONG_AGO;

    /** No lease that this node has granted to the host lasts beyond this. */
    long grantedUntilNanos = LONG_AGO;

    /** The host's last ping said that it depends on this node's leases. */
    boolean isHolder;

    /** The digest of the silent members in the host's last pong. */
    int reportedSilence;

    /** The host left the ring while it was silent and has answered no ping since, so its messages are dropped. */
    boolean isIgnored;

    // ---- what the host grants to this node

    /** The host grants leases, so it may take part in an early eviction of this node. */
    boolean isGrantor;

    /** When the lease from the host ends. */
    long heldUntilNanos = LONG_AGO;

    /** The lease has been renewed out of turn since the last tick. */
    boolean isRenewedEarly;

    /** When the newest ping was sent that the host has answered. */
    long answeredPingNanos = LONG_AGO;
}
