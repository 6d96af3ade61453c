package org.quorate.ha.lease;

import java.util.SortedMap;
import org.quorate.ha.StatusVersion;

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
     * @param until the sender relies on no lease beyond this time, whatever it has asked for before; it may be in the past
     * @param isRenewal whether the sender runs services under its lease, or is free to resume them
     * @param heard the stamp of the receiver's last reply
     * @param newest the newest version of manager_status that the sender has heard of, so that no guard grants a lease without knowing it
     */
    record Request(int from, Stamp sent, long until, boolean isRenewal, Stamp heard, StatusVersion newest)
            implements Heartbeat {}

    /**
     * Answers a request.
     *
     * @param request the stamp of that request
     * @param granted the request's {@code until} if it is granted, and otherwise 0
     * @param expired for how long the sender has had no lease granted to each of these nodes
     */
    record Reply(int from, Stamp sent, Stamp request, long granted, SortedMap<Integer, Long> expired, News news)
            implements Heartbeat {}

    /**
     * What a guard knows about the managers.
     *
     * @param newest the newest version of manager_status that the sender has heard of
     * @param isManagerWorking whether the sender's own manager makes progress
     * @param isAwaited whether the master waits for the receiver's manager
     * @param remembers false while the sender may have lost, by its start, a version by which a service still runs
     */
    record News(StatusVersion newest, boolean isManagerWorking, boolean isAwaited, boolean remembers) {}
}
