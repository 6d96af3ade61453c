package org.quorate.services.votequorum;

import java.util.function.BooleanSupplier;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.services.framework.MemberLeases;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.framework.SyncPrecondition;

/**
 * Implements the grantor's side of the quorum lease (docs/internals/failure-detection.md). B and C form a ring without
 * A, which is cut off but still holds their leases and reports quorum. If their ring went into service now, clients on
 * both sides would act as the quorate side. A new ring is therefore not synchronised while a node outside it may still
 * hold a lease from this node. This applies however the ring was formed, so safety does not depend on whose failed list
 * was accepted.
 */
final class LeaseExpiryPrecondition implements SyncPrecondition {
    private final MemberLeases leases;
    private final Timers timers;
    private final BooleanSupplier takesOverAlone;
    private final Timer end;
    private int[] members = {};

    /**
     * Creates the precondition.
     *
     * @param takesOverAlone whether this node has more than half of the expected votes by itself, or half and the tie breaker
     */
    LeaseExpiryPrecondition(
            MemberLeases leases, Timers timers, ServiceMessageSender channel, BooleanSupplier takesOverAlone) {
        this.leases = leases;
        this.timers = timers;
        this.takesOverAlone = takesOverAlone;
        this.end = timers.create("leases of former members", channel::requestToken);
    }

    @Override
    public void onRing(int[] newMembers) {
        members = newMembers;
        end.cancel();
        // The pings of an evicted node may still arrive. If they renewed its lease, the wait below would never end.
        leases.restrictTo(members);
    }

    @Override
    public boolean isMet() {
        // A node that is cut off usually takes nothing over, and waiting would only delay its report that it has lost
        // quorum, or its start. A node with most of the votes, or one that wins the tie, does take over alone.
        if (members.length == 1 && !takesOverAlone.getAsBoolean()) {
            return true;
        }
        long untilNanos = leases.grantedToOutsidersUntilNanos(members);
        if (untilNanos <= timers.nowNanos()) {
            return true;
        }
        end.start(untilNanos - timers.nowNanos());
        return false;
    }

    @Override
    public void onMetByAll() {
        leases.admit(members);
    }
}
