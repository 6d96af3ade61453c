package org.quorate.daemon;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.LogEvent;
import org.quorate.runtime.EventLoopHook;

/**
 * Tells whether a stall of the node's thread was spent waiting for a disk. corosync's advice of a longer token timeout
 * would then be wrong. The node cannot know that, so its log line is replaced here. A major page fault has no known
 * duration, and may be another thread's, so it is only mentioned as a possible cause.
 */
final class StallAttribution implements EventLoopHook {
    private static final long SAMPLE_NANOS = 100_000_000;

    private final LongSupplier majorFaults;
    private final LongSupplier diskWaitNanos;
    private long sampledNanos;
    private long sampledFaults;
    private long sampledWaitNanos;

    /** The end of the last interval in which the thread has waited for a disk, and the measured time of that wait. */
    private long waitEndedNanos;

    private long waitNanos;

    /** The end, the length and the major faults of the last interval that had any. */
    private long faultsEndedNanos;

    private long faultsIntervalNanos;
    private long faultsInInterval;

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
        if (faults > sampledFaults) {
            faultsEndedNanos = nowNanos;
            faultsIntervalNanos = nowNanos - sampledNanos;
            faultsInInterval = faults - sampledFaults;
        }
        if (waited > sampledWaitNanos) {
            waitEndedNanos = nowNanos;
            waitNanos = waited - sampledWaitNanos;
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
        if (waitNanos >= halfNanos && event.nanos() - waitEndedNanos <= halfNanos) {
            return new LogEvent(
                    event.nanos(),
                    event.subsystem(),
                    event.level(),
                    "Corosync main process was stalled for %d ms, and has waited for a disk for %d ms. Check the kernel"
                            + " log, and the disk's health and load.",
                    List.of(stallMs, TimeUnit.NANOSECONDS.toMillis(waitNanos)),
                    event.data().withSubject("disk"));
        }
        if (faultsIntervalNanos >= halfNanos && event.nanos() - faultsEndedNanos <= halfNanos) {
            return new LogEvent(
                    event.nanos(),
                    event.subsystem(),
                    event.level(),
                    "%s The process had %d major page fault(s) in that time, so first rule out a slow disk and a"
                            + " shortage of memory.",
                    List.of(event.text(), faultsInInterval),
                    event.data());
        }
        return event;
    }
}
