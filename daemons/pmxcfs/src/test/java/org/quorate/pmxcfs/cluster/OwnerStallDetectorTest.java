package org.quorate.pmxcfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.host.ProcStat;
import org.quorate.pmxcfs.cluster.OwnerStallDetector.State;
import org.quorate.pmxcfs.owner.OwnerActivity.Sample;

class OwnerStallDetectorTest {
    private final OwnerStallDetector detector = new OwnerStallDetector();

    private static Sample sleeping(long task, long majorFaults, long cpuTicks) {
        return sample(task, 'D', majorFaults, cpuTicks);
    }

    private static Sample sample(long task, char state, long majorFaults, long cpuTicks) {
        String stat = "7 (owner) %c 1 7 7 0 -1 0 0 0 %d 0 %d 0".formatted(state, majorFaults, cpuTicks);
        return new Sample(task, Optional.of(new ProcStat(stat)));
    }

    /** Returns the states after the first sample, four for each second. */
    private List<State> during(int seconds, IntFunction<Sample> samples) {
        State _ = detector.next(samples.apply(0));
        return IntStream.rangeClosed(1, 4 * seconds)
                .mapToObj(samples)
                .map(detector::next)
                .toList();
    }

    @Test
    void aSleepingHolderIsStalledAfterTwoSeconds() {
        assertThat(during(2, _ -> sleeping(1, 0, 0))).doesNotContain(State.BUSY).endsWith(State.BLOCKED, State.STALLED);
        assertThat(detector.next(null)).isEqualTo(State.IDLE);
        assertThat(detector.next(sleeping(2, 0, 0))).isEqualTo(State.BLOCKED);
    }

    @Test
    void aHolderThatWaitsForACpuIsBusyForAtMostAMinute() {
        Sample runnable = sample(1, 'R', 0, 0);

        assertThat(during(60, _ -> runnable)).containsOnly(State.BUSY);
        assertThat(during(2, _ -> runnable)).doesNotContain(State.BUSY).endsWith(State.STALLED);
    }

    @Test
    void cpuTimeIsProgressUnlessTheHolderThrashes() {
        assertThat(during(5, n -> sleeping(1, 0, n))).containsOnly(State.BUSY);
        assertThat(during(2, n -> sleeping(2, n, n))).endsWith(State.STALLED);
    }

    @Test
    void finishedTasksAreProgressWithoutALimit() {
        assertThat(during(100, n -> sleeping(n, 0, 0))).containsOnly(State.BUSY);
    }

    @Test
    void aHolderThatCannotBeInspectedCountsAsBusy() {
        assertThat(during(5, _ -> new Sample(1, Optional.empty()))).containsOnly(State.BUSY);
    }
}
