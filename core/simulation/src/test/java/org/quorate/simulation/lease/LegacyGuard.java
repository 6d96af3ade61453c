package org.quorate.simulation.lease;

import org.quorate.ha.StatusVersion;
import org.quorate.ha.lease.GuardHandover;
import org.quorate.ha.lease.Heartbeat;

/** Rewrites the messages of a guard, so that it behaves towards others like one of a release that sends no {@link Heartbeat.News}. */
final class LegacyGuard {
    private static final long MAX_LEASE_MILLIS = 70_000;

    private LegacyGuard() {}

    /** A request for a longer lease loses its proof of freshness, so the guard answers it without a grant. */
    static Heartbeat incoming(Heartbeat heartbeat) {
        return heartbeat instanceof Heartbeat.Request request
                        && request.until() - request.sent().millis() > MAX_LEASE_MILLIS
                ? new Heartbeat.Request(
                        request.from(),
                        request.sent(),
                        request.until(),
                        request.isRenewal(),
                        new Heartbeat.Stamp(0, 0),
                        StatusVersion.NONE)
                : heartbeat;
    }

    static Heartbeat outgoing(Heartbeat heartbeat) {
        return heartbeat instanceof Heartbeat.Reply reply
                ? new Heartbeat.Reply(
                        reply.from(), reply.sent(), reply.request(), reply.granted(), reply.expired(), null)
                : heartbeat;
    }

    static GuardHandover handover(GuardHandover full) {
        return new GuardHandover(
                full.phase(), full.services(), full.leaseUntil(), full.askedUntil(), full.timeouts(), null);
    }
}
