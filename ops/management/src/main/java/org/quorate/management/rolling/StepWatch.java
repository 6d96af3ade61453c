package org.quorate.management.rolling;

import java.time.Duration;
import java.util.List;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.spi.HostClock;

/** Measures for how long nothing has been in the way of the current step. */
final class StepWatch {
    /** What has moved or come back must stay up for more than a round of its LRM, which would notice an early exit. */
    static final Duration SETTLING = Duration.ofSeconds(12);

    private final HostClock time;
    private long unsettledAtNanos;

    StepWatch(HostClock time) {
        this.time = time;
    }

    void unsettle() {
        unsettledAtNanos = time.nanoTime();
    }

    boolean isCalmFor(Duration duration) {
        return time.nanoTime() - unsettledAtNanos >= duration.toNanos();
    }

    /** Returns the state that gives these reasons. Unlike an obstacle, a wait may last for the step's whole timeout. */
    RollingState waiting(RollingState state, List<String> reasons) {
        unsettle();
        return state.with(Status.RUNNING, RollingChecks.lines(reasons));
    }
}
