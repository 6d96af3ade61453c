package org.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeLoopTest {
    /** A node that waits for its first event instead of its first timer never opens its links. */
    @Test
    void whatIsDueIsNotWaitedFor() {
        assertThat(NodeLoop.untilNanos(Long.MIN_VALUE, 1)).isZero();
        assertThat(NodeLoop.untilNanos(5, 5)).isZero();
        assertThat(NodeLoop.untilNanos(7, 5)).isEqualTo(2);
        assertThat(NodeLoop.untilNanos(Long.MAX_VALUE, 5)).isPositive();
    }
}
