package org.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeEventLoopTest {
    /** A node that waits for its first event instead of its first timer never opens its links. */
    @Test
    void whatIsDueIsNotWaitedFor() {
        assertThat(NodeEventLoop.untilNanos(Long.MIN_VALUE, 1)).isZero();
        assertThat(NodeEventLoop.untilNanos(5, 5)).isZero();
        assertThat(NodeEventLoop.untilNanos(7, 5)).isEqualTo(2);
        assertThat(NodeEventLoop.untilNanos(Long.MAX_VALUE, 5)).isPositive();
    }

    @Test
    void theTokenWaitsForOneClientOnly() {
        assertThat(NodeEventLoop.servesClientFirst(1, 6, 5)).isTrue();
        assertThat(NodeEventLoop.servesClientFirst(2, 6, 5)).isFalse();
    }

    /** After a stall, the node's membership may be outdated until it has handled its datagrams and timers. */
    @Test
    void noClientIsAnsweredWhileATimerIsDue() {
        assertThat(NodeEventLoop.servesClientFirst(1, 5, 5)).isFalse();
        assertThat(NodeEventLoop.servesClientFirst(1, Long.MIN_VALUE, 5)).isFalse();
    }
}
