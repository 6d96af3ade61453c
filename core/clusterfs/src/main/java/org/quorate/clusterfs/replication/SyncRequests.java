package org.quorate.clusterfs.replication;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.message.SyncEpoch;

/**
 * Merges the lowest member's requests for states while one is in flight. Every member answers every request, so a request for each of
 * the joins of a cold start would cost the cube of the number of nodes: gigabytes with 32 nodes.
 *
 * <p>A request still follows the last membership change. It precedes this member's answer to any outdated request, whose exchange
 * therefore never completes.
 */
final class SyncRequests {
    /** A request that has not come back after this many ticks no longer holds up the next, because it may be lost. */
    private static final int LOST_AFTER_TICKS = 3;

    private final ReplicationStateMachine machine;
    private boolean isUnderWay;
    private int ticksUnderWay;
    private @Nullable SyncEpoch deferred;

    SyncRequests(ReplicationStateMachine machine) {
        this.machine = machine;
    }

    /** Forgets the requests of an earlier membership of this process. */
    void reset() {
        isUnderWay = false;
        deferred = null;
    }

    void membersChanged() {
        deferred = null;
    }

    void request(SyncEpoch epoch) {
        if (isUnderWay) {
            deferred = epoch;
        } else {
            isUnderWay = true;
            ticksUnderWay = 0;
            machine.sendSyncStart(epoch);
        }
    }

    void tick() {
        if (isUnderWay && ++ticksUnderWay == LOST_AFTER_TICKS) {
            flush();
        }
    }

    /** Sends the deferred request. This is due before any request is answered. */
    void flush() {
        SyncEpoch next = deferred;
        reset();
        if (next != null && !machine.mode().isOut()) {
            request(next);
        }
    }
}
