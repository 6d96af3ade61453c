package org.quorate.pmxcfs.owner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.host.ProcStat;

/** Shows another thread, without blocking it, what the holder of the tree's lock is doing. */
public final class OwnerActivity {
    private static final ThreadLocal<Optional<Path>> PROC_DIRECTORY =
            ThreadLocal.withInitial(OwnerActivity::procDirectory);

    /**
     * A look at a running task.
     *
     * @param task a number that differs for each task
     * @param thread the state of the thread that runs it; empty if /proc does not show it
     */
    public record Sample(long task, Optional<ProcStat> thread) {}

    private record Running(long task, Optional<Path> procDirectory) {}

    private volatile @Nullable Running running;
    private volatile boolean isShuttingDown;

    /** The number of tasks so far, which the tree's lock guards. */
    private long tasks;

    /** Creates a view in which no task is running. */
    public OwnerActivity() {
        // This loads the code of a sample, which could not be read from a disk that hangs.
        beginTask();
        var _ = sample();
        endTask();
    }

    private static Optional<Path> procDirectory() {
        try {
            return Optional.of(Path.of("/proc/thread-self").toRealPath());
        } catch (IOException noProc) {
            return Optional.empty();
        }
    }

    void beginTask() {
        running = new Running(++tasks, PROC_DIRECTORY.get());
    }

    void endTask() {
        running = null;
    }

    void beginShutdown() {
        isShuttingDown = true;
    }

    /** Returns whether the process has begun to shut down. */
    public boolean isShuttingDown() {
        return isShuttingDown;
    }

    /** Returns the running task, or {@code null} if the lock is free. */
    public @Nullable Sample sample() {
        Running now = running;
        return now == null ? null : new Sample(now.task(), now.procDirectory().flatMap(ProcStat::readIfVisible));
    }
}
