package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.posix.process.CpuScheduling;

/**
 * Reports a disk call that is found waiting after two seconds, in the log and as {@link ServiceProblem#DISK_STALLED}. A
 * thread that waits for a disk cannot report that itself, so the detector's own thread looks once a second. Calls that
 * wait at the same time are reported as one stall.
 */
public final class DiskStallDetector implements AutoCloseable {
    private static final long STALL_MS = 2000;
    private static final long REMINDER_MS = 30_000;

    /** A disk that stalls again within this time must then stay quick for as long, so that a slow one is one report. */
    private static final long RELAPSE_MS = 10_000;

    private static final long IDLE = Long.MIN_VALUE;

    /** Receives the log lines on the detector's thread. It should not wait for a disk. */
    @FunctionalInterface
    public interface Reporter {
        void log(EventData data, Level level, String text);
    }

    /** Times one call after the other. Its methods neither block nor allocate. */
    public final class Watch {
        private final String file;
        private final String disk;
        private final AtomicLong longestEndedMs = new AtomicLong();
        private volatile long beganMs = IDLE;

        private Watch(Path file) {
            this.file = file.toString();
            this.disk = describeDisk(file);
        }

        /** Marks the beginning of a call. {@link #end} must follow in a {@code finally} block. */
        public void begin() {
            beganMs = clockMs.getAsLong();
        }

        /** Marks the end of the call, whether it has succeeded or not. */
        public void end() {
            long tookMs = waitingMs();
            if (tookMs >= STALL_MS) {
                longestEndedMs.set(tookMs);
            }
            beganMs = IDLE;
        }

        private long waitingMs() {
            long nowMs = clockMs.getAsLong();
            long sinceMs = beganMs;
            return sinceMs == IDLE ? 0 : nowMs - sinceMs;
        }

        private EventData event(EventCode code, long ms) {
            return EventData.of(code).withSubject(file).withAmount(ms);
        }

        private String stallText(long ms) {
            return disk + " hangs or is very slow: an access to " + file + " has been waiting for " + ms / 1000 + " s";
        }
    }

    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private final ServiceProblemFile problems;
    private final Reporter reporter;
    private final LongSupplier clockMs;
    private final BooleanSupplier isAnyThreadInDiskSleep;
    private volatile boolean isClosed;
    private @Nullable Watch stalled;
    private long longestMs;
    private long loggedAtMs;
    private long suspectUntilMs = Long.MIN_VALUE;
    private boolean isRelapse;

    DiskStallDetector(
            ServiceProblemFile problems,
            Reporter reporter,
            LongSupplier clockMs,
            BooleanSupplier isAnyThreadInDiskSleep) {
        this.problems = problems;
        this.reporter = reporter;
        this.clockMs = clockMs;
        this.isAnyThreadInDiskSleep = isAnyThreadInDiskSleep;
    }

    /** Starts the detector's thread. A service needs only one. */
    public static DiskStallDetector start(ServiceProblemFile problems, Reporter reporter) {
        DiskStallDetector detector = new DiskStallDetector(
                problems, reporter, () -> System.nanoTime() / 1_000_000, DiskStallDetector::isAnyThreadInDiskSleep);
        Thread.ofPlatform().name("disk-watch").daemon().start(detector::run);
        return detector;
    }

    /** Returns a detector that has no thread and reports nothing. */
    public static DiskStallDetector none() {
        return new DiskStallDetector(ServiceProblemFile.none(), (_, _, _) -> {}, () -> 0, () -> false);
    }

    /**
     * Returns a new watch for a file or directory, which need not exist yet. It lives as long as the detector. This
     * method looks up the device and may wait for the disk, so call it at startup.
     */
    public Watch watch(Path file) {
        Watch watch = new Watch(file);
        watches.add(watch);
        return watch;
    }

    /** Withdraws the problem, which would outlive the process and be taken for the reason of its exit. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            problems.clear(ServiceProblem.DISK_STALLED);
        }
        problems.flush();
    }

    private void run() {
        CpuScheduling.leaveRealTime();
        rehearse();
        while (!isClosed) {
            check();
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }

    /** Loads the code of a report, which could not be read from a disk that hangs. */
    private static void rehearse() {
        boolean _ = isAnyThreadInDiskSleep();
        DiskStallDetector silent = none();
        silent.reportStall(silent.watch(Path.of("/")), STALL_MS);
    }

    void check() {
        long nowMs = clockMs.getAsLong();
        Watch slowest = null;
        long slowestMs = STALL_MS - 1;
        for (Watch watch : watches) {
            long ms = Math.max(watch.waitingMs(), watch.longestEndedMs.getAndSet(0));
            if (ms > slowestMs) {
                slowest = watch;
                slowestMs = ms;
            }
        }
        Watch reported = stalled;
        // A call also lasts long if the process is stopped or short of CPU time, which is no fault of the disk.
        if (slowest != null && (reported != null || isAnyThreadInDiskSleep.getAsBoolean())) {
            if (reported == null) {
                isRelapse = nowMs < suspectUntilMs;
            }
            suspectUntilMs = nowMs + RELAPSE_MS;
            reportStall(slowest, slowestMs);
        } else if (reported != null && (!isRelapse || nowMs >= suspectUntilMs)) {
            reportRecovery(reported);
        }
    }

    private void reportStall(Watch watch, long ms) {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            problems.publish(ServiceProblem.DISK_STALLED, watch.stallText(ms));
        }
        if (stalled == null || clockMs.getAsLong() - loggedAtMs >= REMINDER_MS) {
            loggedAtMs = clockMs.getAsLong();
            reporter.log(
                    watch.event(EventCode.DISK_STALLED, ms),
                    Level.WARNING,
                    watch.stallText(ms) + ". Check the kernel log, the disk's health and its load.");
        }
        if (ms > longestMs) {
            stalled = watch;
            longestMs = ms;
        }
    }

    private void reportRecovery(Watch watch) {
        problems.clear(ServiceProblem.DISK_STALLED);
        reporter.log(
                watch.event(EventCode.DISK_RECOVERED, longestMs),
                Level.NOTICE,
                watch.disk + " responds again: an access to " + watch.file + " took " + longestMs / 1000 + " s.");
        stalled = null;
        longestMs = 0;
    }

    /** Without /proc, the disk remains the likeliest cause. */
    private static boolean isAnyThreadInDiskSleep() {
        try {
            List<Path> threads = KernelFiles.list(Path.of("/proc/self/task"));
            for (Path thread : threads) {
                if (KernelFiles.attribute(thread.resolve("status")).contains("State:\tD")) {
                    return true;
                }
            }
            return threads.isEmpty();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private static String describeDisk(Path file) {
        Path existing = file.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            return Mount.containing(existing.toRealPath().toString(), Mount.seenBy(Path.of("/proc/self")))
                    .map(mount -> "The disk " + mount.source())
                    .orElse("The disk");
        } catch (IOException unknownDevice) {
            return "The disk";
        }
    }
}
