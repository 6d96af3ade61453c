package org.quorate.client.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.client.FencingToken;
import org.quorate.client.Member;
import org.quorate.client.Quorum;

class PendingOperationsTest {
    private static final FencingToken VERSION =
            FencingToken.after(FencingToken.NONE, new Quorum(true, new RingId(1, 8), List.of()));

    private final MemberIncarnation self = new MemberIncarnation(new Member(1, 1001), 7);
    private final OperationDeduplicator done = new OperationDeduplicator();
    private final PendingOperations pendingOperations = new PendingOperations();

    /** A stalled member confirms nothing, while other members keep requesting a lock and timing out. */
    @Test
    void moreMayBeUnconfirmedThanAnswersAreKept() {
        done.present(Map.of(self, 1L));
        for (long number = 1; number <= 3 * OperationDeduplicator.ANSWERS; number++) {
            pendingOperations.add(LockQueueStateMachine.claim(number), false);
            done.done(self, number, ReplicatedStateMachine.DONE);
            pendingOperations.applied(number, ReplicatedStateMachine.DONE, VERSION);
        }
        List<PendingOperations.Request> again = new ArrayList<>();
        pendingOperations.resume(done, self, done.last(self), VERSION, again::add);
        assertThat(again).isEmpty();
        pendingOperations.confirm(VERSION);
        assertThat(pendingOperations.next()).isEqualTo(3 * OperationDeduplicator.ANSWERS + 1);
    }

    /** Without quorum, a process may keep requesting and timing out for days. */
    @Test
    void whatWasNeverSentLeavesNoTrace() {
        PendingOperations.Request sent = pendingOperations.add(LockQueueStateMachine.claim(1), false);
        sent.isSent = true;
        PendingOperations.Request givenUp = pendingOperations.add(LockQueueStateMachine.claim(2), false);
        PendingOperations.Request kept = pendingOperations.add(LockQueueStateMachine.claim(3), false);
        assertThat(pendingOperations.cancel(sent)).isFalse();
        assertThat(pendingOperations.cancel(givenUp)).isTrue();
        assertThat(kept.number).isEqualTo(2);
        assertThat(pendingOperations.add(LockQueueStateMachine.claim(4), false).number)
                .isEqualTo(3);
    }
}
