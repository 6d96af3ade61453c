package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.totem.PmxcfsCommitStep.ACK_QUEUED;
import static org.quorate.totem.PmxcfsCommitStep.OTHER_CHANGE_DELIVERED;
import static org.quorate.totem.PmxcfsCommitStep.OWN_CHANGE_DELIVERED;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.time.TimerQueue;
import org.quorate.totem.wire.OrfToken;

/** Tests that the token waits only for what the file system can send before the token's next visit. */
class PmxcfsTokenWaitTest {
    private final PmxcfsTokenDelay delay = new PmxcfsTokenDelay(new TimerQueue(), _ -> {});

    @BeforeEach
    void showThatTheFileSystemAcknowledges() {
        assertThat(waitsAfter(ACK_QUEUED)).isFalse();
    }

    private boolean waitsAfter(PmxcfsCommitStep... steps) {
        for (PmxcfsCommitStep step : steps) {
            if (step == ACK_QUEUED) {
                delay.onMessage();
            }
            delay.onStep(step);
        }
        return delay.delays(new OrfToken(), PmxcfsTokenDelay.limitNanos(3, 3000, false));
    }

    @Test
    void aSecondAcknowledgementIsAwaitedOnlyWhenTheFirstHasLeft() {
        assertThat(waitsAfter(OTHER_CHANGE_DELIVERED, ACK_QUEUED, OTHER_CHANGE_DELIVERED))
                .isFalse();
        assertThat(waitsAfter()).isTrue();
    }

    @Test
    void theNextChangeOfTheOnlyWriterIsAwaited() {
        assertThat(waitsAfter(OWN_CHANGE_DELIVERED, ACK_QUEUED)).isTrue();
    }

    @Test
    void theNextChangeIsNotAwaitedForThreeVisitsAfterAnotherNodeHasWritten() {
        assertThat(waitsAfter(OTHER_CHANGE_DELIVERED, ACK_QUEUED)).isFalse();
        for (int visit = 0; visit < 3; visit++) {
            assertThat(waitsAfter(OWN_CHANGE_DELIVERED, ACK_QUEUED)).isFalse();
        }
        assertThat(waitsAfter(OWN_CHANGE_DELIVERED, ACK_QUEUED)).isTrue();
    }
}
