package org.quorate.knet;

/** Holds the state of {@link LinkProber} for one link: the outstanding ping, and how the link has answered so far. */
final class LinkProbeState {
    final PingLossTracker balance = new PingLossTracker();

    /** Whether a ping is still unanswered. */
    boolean isOpen;

    /** The time at which the first unanswered ping was sent. */
    long openedNanos;

    /** The time of the ping that will count as the next miss if it stays unanswered. */
    long waitingSinceNanos;

    /** The number of consecutive pings that were not answered in time. */
    int misses;

    /** The number of those misses during which the host answered on another link. */
    int missesBesideAnswers;

    /**
     * The shortest recent round trip, or a negative value before the first. Unlike the average, it does not depend on
     * the load of the machines.
     */
    long shortestNanos = -1;

    /**
     * The end of fast link-up mode, in which a link that is down is pinged again after each answer instead of at the
     * next interval.
     */
    long hurriesUntilNanos;

    /**
     * The end of fast link-up mode for the last link that a host has lost. It applies only while the ring waits for
     * that host.
     */
    long awaitedUntilNanos;

    /**
     * The time at which the peer's last ping arrived. It starts far in the past, but at only half the range, so that
     * differences do not overflow.
     */
    long peerAskedNanos = Long.MIN_VALUE / 2;

    /** Whether data is sent on another link, if there is one. */
    boolean isBypassed;
}
