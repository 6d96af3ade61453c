package org.quorate.ha.lease;

import java.util.SortedMap;

/** A datagram between two guards. All times are milliseconds on the clock of the guard that they belong to. */
public sealed interface Heartbeat {
    /** Returns the node id of the sender. */
    int from();

    /**
     * A moment in the life of one guard process. Whoever quotes it proves that its own message is younger.
     *
     * @param process a random number that differs from process to process
     */
    record Stamp(long process, long millis) {
        static final Stamp NONE = new Stamp(0, 0);
    }

    /**
     * Asks for a lease, and for the leases that have expired.
     *
     * @param until the end of the longest lease that the sender has ever asked for; it may be in the past
     * @param isRenewal whether the sender runs services under its lease
     * @param heard the stamp of the receiver's last reply
     */
    record Request(int from, Stamp sent, long until, boolean isRenewal, Stamp heard) implements Heartbeat {}

    /**
     * Answers a request.
     *
     * @param request the stamp of that request
     * @param granted the request's {@code until} if it is granted, and otherwise 0
     * @param expired for how long the sender has had no lease granted to each of these nodes
     */
    record Reply(int from, Stamp sent, Stamp request, long granted, SortedMap<Integer, Long> expired)
            implements Heartbeat {}
}
