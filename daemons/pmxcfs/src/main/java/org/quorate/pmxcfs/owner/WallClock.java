package org.quorate.pmxcfs.owner;

import org.quorate.clusterfs.replication.ClockReading;

/** Supplies this machine's wall-clock and monotonic time. */
@FunctionalInterface
public interface WallClock {
    /** Returns the current time. */
    ClockReading now();

    /** The system clocks. */
    WallClock SYSTEM =
            () -> new ClockReading((int) (System.currentTimeMillis() / 1000), System.nanoTime() / 1_000_000_000L);
}
