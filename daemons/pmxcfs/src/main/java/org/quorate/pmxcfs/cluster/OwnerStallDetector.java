package org.quorate.pmxcfs.cluster;

import org.jspecify.annotations.Nullable;
import org.quorate.host.ProcStat;
import org.quorate.pmxcfs.owner.OwnerActivity.Sample;

/**
 * Tells a busy holder of the tree's lock from a blocked one. It counts samples instead of reading a clock, so that a
 * pause of the whole process, such as a garbage collection, is not taken for a stall.
 */
final class OwnerStallDetector {
    /** The interval between samples while a task is running. */
    static final long SAMPLE_MILLIS = 250;

    static final long STALL_MILLIS = 2000;

    /** A single task that takes longer counts as blocked even if it uses the CPU, because it may never end. */
    static final long MAX_BUSY_MILLIS = 60_000;

    enum State {
        IDLE,
        /** The holder is working, or would be if it had a CPU. */
        BUSY,
        BLOCKED,
        /** The holder has been blocked for {@link #STALL_MILLIS}. */
        STALLED
    }

    private @Nullable Sample previous;
    private long taskMillis;
    private long blockedMillis;

    /** Evaluates the next sample, which is {@code null} if no task is running. */
    State next(@Nullable Sample now) {
        Sample before = previous;
        previous = now;
        if (now == null) {
            return State.IDLE;
        }
        if (before == null || before.task() != now.task()) {
            taskMillis = 0;
            blockedMillis = 0;
            return before != null || isWorking(now, now) ? State.BUSY : State.BLOCKED;
        }
        taskMillis += SAMPLE_MILLIS;
        if (taskMillis <= MAX_BUSY_MILLIS && isWorking(before, now)) {
            blockedMillis = 0;
            return State.BUSY;
        }
        blockedMillis += SAMPLE_MILLIS;
        return blockedMillis >= STALL_MILLIS ? State.STALLED : State.BLOCKED;
    }

    private static boolean isWorking(Sample before, Sample now) {
        if (before.thread().isEmpty() || now.thread().isEmpty()) {
            return true;
        }
        ProcStat from = before.thread().get();
        ProcStat to = now.thread().get();
        // A thread that thrashes gains some CPU time too, but it is waiting for the disk.
        return to.isRunnable() || (to.cpuTicks() > from.cpuTicks() && to.majorFaults() == from.majorFaults());
    }
}
