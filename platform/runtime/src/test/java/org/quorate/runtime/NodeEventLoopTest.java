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
}
