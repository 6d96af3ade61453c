package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides when the requests to one machine's disk complete. A step of the process cannot be suspended halfway, so a
 * request that blocks the owner thread takes effect at once, and the process then stalls before it sends anything.
 */
public final class DiskLatency {
    /** How a disk responds. */
    public enum Mode {
        SOUND,
        /** Each sync takes 500 ms. */
        SLOW,
        /** Writes reach the page cache, but no sync completes. */
        HANGING,
        /** Plain writes block too, as they do when they wait for the journal of ext4. */
        FROZEN
    }

    private static final long SOUND_NANOS = 5_000_000;
    private static final long SLOW_NANOS = 500_000_000;

    private final SimulatedFileSystem machine;
    private final List<Runnable> hanging = new ArrayList<>();
    private Mode mode = Mode.SOUND;
    private long ownerBusyUntilNanos;
    private int powerLosses;

    DiskLatency(SimulatedFileSystem machine) {
        this.machine = machine;
    }

    Mode mode() {
        return mode;
    }

    public void setMode(Mode next) {
        mode = next;
        machine.all().disturbed();
        List<Runnable> requests = List.copyOf(hanging);
        hanging.clear();
        requests.forEach(this::sync);
    }

    /** Runs the action when a sync that begins now has completed, unless the power fails first. */
    void sync(Runnable done) {
        completeAfter(mode == Mode.SLOW ? SLOW_NANOS : SOUND_NANOS, done);
    }

    /** Runs the action after this time in ns, or later if the disk hangs then, unless the power fails first. */
    void completeAfter(long nanos, Runnable done) {
        int losses = powerLosses;
        machine.all().schedule(nanos, () -> {
            if (losses != powerLosses) {
                return;
            }
            if (mode == Mode.HANGING || mode == Mode.FROZEN) {
                hanging.add(done);
            } else {
                done.run();
            }
        });
    }

    /** Records a write of the owner thread to the page cache. */
    void ownerWrites() {
        if (mode == Mode.FROZEN) {
            ownerSyncs();
        }
    }

    /** Records a sync for which the owner thread waits. */
    void ownerSyncs() {
        SimulatedPmxcfsProcess process = machine.process();
        if (process != null && mode != Mode.SOUND) {
            long now = machine.all().nowNanos();
            ownerBusyUntilNanos = Math.max(ownerBusyUntilNanos, now) + (mode == Mode.SLOW ? SLOW_NANOS : 0);
            if (mode != Mode.SLOW && !process.isPaused()) {
                // For the other nodes, the fault begins now.
                machine.all().disturbed();
            }
            process.block();
            completeAfter(ownerBusyUntilNanos - now, process::unblock);
        }
    }

    /** Drops all requests. The disk is sound when the machine boots again. */
    void powerLost() {
        powerLosses++;
        hanging.clear();
        mode = Mode.SOUND;
    }
}
