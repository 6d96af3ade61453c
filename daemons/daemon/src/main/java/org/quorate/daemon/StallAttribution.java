package org.quorate.daemon;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.LogEvent;
import org.quorate.runtime.EventLoopHook;

/**
 * Tells whether a stall of the node's thread was spent waiting for a disk. corosync's advice of a longer token timeout
 * would then be wrong. The node cannot know that, so its log line is replaced here.
 */
final class StallAttribution implements EventLoopHook {
    private static final long SAMPLE_NANOS = 100_000_000;

    private final LongSupplier majorFaults;
    private final LongSupplier diskWaitNanos;
    private long sampledNanos;
    private long sampledFaults;
    private long sampledWaitNanos;

    /** The end and the length of the last long interval in which the process has waited for a disk. */
    private long waitEndedNanos;

    private long waitNanos;

    /** Creates the hook from two counters that only grow. */
    StallAttribution(LongSupplier majorFaults, LongSupplier diskWaitNanos) {
        this.majorFaults = majorFaults;
        this.diskWaitNanos = diskWaitNanos;
        this.sampledFaults = majorFaults.getAsLong();
    }

    @Override
    public void afterInputs(long nowNanos) {
        if (nowNanos - sampledNanos < SAMPLE_NANOS) {
            return;
        }
        long faults = majorFaults.getAsLong();
        long waited = diskWaitNanos.getAsLong();
        if (faults > sampledFaults || waited > sampledWaitNanos) {
            waitEndedNanos = nowNanos;
            waitNanos = faults > sampledFaults ? nowNanos - sampledNanos : waited - sampledWaitNanos;
        }
        sampledNanos = nowNanos;
        sampledFaults = faults;
        sampledWaitNanos = waited;
    }

    /** Returns the line to log in place of this one. */
    LogEvent explain(LogEvent event) {
        if (event.data().code() != EventCode.STALLED) {
            return event;
        }
        afterInputs(event.nanos());
        long stallMs = event.data().amount();
        long halfNanos = TimeUnit.MILLISECONDS.toNanos(stallMs) / 2;
        if (waitNanos < halfNanos || event.nanos() - waitEndedNanos > halfNanos) {
            return event;
        }
        return new LogEvent(
                event.nanos(),
                event.subsystem(),
                event.level(),
                "Corosync main process was stalled for %d ms, and has waited for a disk in that time. Check the kernel"
                        + " log, the disk's health and its load, and whether the machine is short of memory.",
                List.of(stallMs),
                event.data().withSubject("disk"));
    }
}
