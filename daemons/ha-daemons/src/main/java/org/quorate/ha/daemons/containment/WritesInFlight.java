package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.quorate.host.BlockDevice;

/** Waits for the writes of block devices by the kernel's counters, which do not say whose writes they are. */
final class WritesInFlight {
    private static final Duration WAIT = Duration.ofMillis(300);
    private static final Duration PAUSE = Duration.ofMillis(1);

    /** The columns in the files {@code inflight} and {@code stat} of sysfs. */
    private static final int PENDING_WRITES = 1;

    private static final int COMPLETED_WRITES = 4;

    private WritesInFlight() {}

    /**
     * Waits briefly for a moment at which the device has no write in flight.
     *
     * @throws IOException if there is none, or if the device does not count all of its requests
     */
    static void awaitIdle(BlockDevice device) throws IOException {
        if (device.network().isPresent()) {
            throw new IOException(
                    "writes to " + device.name() + " may wait for a lost path, which its counters do not show");
        }
        if (Files.exists(device.directory().resolve("mq"))
                && device.attribute("queue/iostats").equals("0")) {
            throw new IOException("writes to " + device.name() + " may be in flight, and its queue/iostats is off");
        }
        await(device, Long.MAX_VALUE);
    }

    /**
     * Waits briefly until the device is idle, or has completed more writes than are in flight now, and so has a living writer.
     *
     * @throws IOException if it is stalled
     */
    static void awaitProgress(BlockDevice device) throws IOException {
        long pending = counter(device, "inflight", PENDING_WRITES);
        await(device, counter(device, "stat", COMPLETED_WRITES) + pending);
    }

    private static void await(BlockDevice device, long completed) throws IOException {
        long began = System.nanoTime();
        while (counter(device, "inflight", PENDING_WRITES) > 0
                && counter(device, "stat", COMPLETED_WRITES) <= completed) {
            if (System.nanoTime() - began > WAIT.toNanos()) {
                throw new IOException(
                        "writes to " + device.name() + ", which may be a shared disk, are still in flight");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** A device that has been removed has no requests. */
    private static long counter(BlockDevice device, String file, int column) throws IOException {
        String line = device.attribute(file);
        return line.isEmpty() ? 0 : Long.parseLong(line.split("\\s+", -1)[column]);
    }
}
