package org.quorate.knet;

/** What {@link Inquiries} knows of one link: the ping whose answer it waits for, and how the link has answered so far. */
final class Inquiry {
    final PingBalance balance = new PingBalance();
    final ReplayedPingBalance replayedBalance = new ReplayedPingBalance();

    /** A ping has had no answer yet. */
    boolean isOpen;

    /** When the first of the unanswered pings was sent. */
    long openedNanos;

    /** When the last ping was sent, answered or not; long ago before the first, half the range so that differences do not wrap. */
    long askedNanos = Long.MIN_VALUE / 2;

    /** When the ping was sent whose missing answer will be the next miss. */
    long waitingSinceNanos;

    /** Pings in a row whose answer was waited for in vain. */
    int misses;

    /** Those of them during which the host had answered on another link. */
    int missesBesideAnswers;

    /** The shortest recent round trip: unlike the average, it says nothing of how busy the machines were. Negative before the first. */
    long shortestNanos = -1;

    /** Until then a link that is down is asked again after each answer, not at the next interval. */
    long hurriesUntilNanos;

    /** Until then the same holds for the last link that a host has lost, as long as the ring waits for that host. */
    long awaitedUntilNanos;

    /** When the peer's last ping came. */
    long peerAskedNanos = Long.MIN_VALUE / 2;

    /** Data takes another link, if there is one. */
    boolean isBypassed;
}
