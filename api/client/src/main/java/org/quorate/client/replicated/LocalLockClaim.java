package org.quorate.client.replicated;

/**
 * A claim of this process, which is renewed if the other members have dropped it during a partition. It is used under
 * the {@link StateMachineReplica}'s lock.
 */
final class LocalLockClaim {
    private final long number;
    private final LockQueueStateMachine.Claim claim;
    private PendingOperations.Request request;

    LocalLockClaim(StateMachineReplica replica, long number) {
        this.number = number;
        this.claim = new LockQueueStateMachine.Claim(replica.self(), number);
        this.request = replica.post(LockQueueStateMachine.claim(number));
    }

    /** Submits the claim again if it has been dropped. */
    void renew(StateMachineReplica replica, LockQueueStateMachine machine) {
        if (request.isApplied() && !machine.has(claim)) {
            request = replica.post(LockQueueStateMachine.claim(number));
        }
    }

    /**
     * Releases the claim. A claim that was never sent is simply canceled, because claims and releases would otherwise
     * pile up while there is no quorum.
     */
    void release(StateMachineReplica replica) {
        if (!replica.cancel(request)) {
            var _ = replica.post(LockQueueStateMachine.release(number));
        }
    }

    boolean is(LockQueueStateMachine.Claim other) {
        return claim.equals(other);
    }
}
