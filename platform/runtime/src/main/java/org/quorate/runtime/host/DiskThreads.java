package org.quorate.runtime.host;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.posix.process.CpuScheduling;

/** Creates the threads that access a disk on behalf of the node's thread. */
final class DiskThreads {
    private DiskThreads() {}

    /** Returns an executor that runs its tasks in order, on a thread without real-time priority. */
    static ExecutorService executor(String name) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> Thread.ofPlatform().daemon().name(name).unstarted(() -> {
                    CpuScheduling.leaveRealTime();
                    work.run();
                }));
        // Later, the process may be unable to create a thread.
        executor.prestartCoreThread();
        return executor;
    }

    /** Waits for a task, and returns whether it has ended within the limit. */
    static boolean await(Future<?> task, long limitNanos) {
        try {
            task.get(limitNanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException unfinished) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
