package org.quorate.pmxcfs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.pmxcfs.owner.UninterruptibleJoin;

/**
 * Syncs the logs to disk, about once a second and on request, so that the owner thread need not wait for the disk. The
 * thread is never interrupted, because that would close the file that it is syncing.
 */
final class WalSyncThread implements BackgroundSync, AutoCloseable {
    private static final long PERIOD_NANOS = 1_000_000_000;

    private final Runnable periodic;
    private final BooleanSupplier requested;
    private final BlockingQueue<Consumer<Boolean>> requests = new LinkedBlockingQueue<>();
    private final Semaphore wakeUp = new Semaphore(0);
    private volatile boolean isClosed;
    private @Nullable Thread thread;

    /**
     * Creates the object without starting its thread.
     *
     * @param periodic runs once a second, unless the disk is slower
     * @param requested syncs everything, and returns whether it is on disk
     */
    WalSyncThread(Runnable periodic, BooleanSupplier requested) {
        this.periodic = periodic;
        this.requested = requested;
    }

    /**
     * Starts the thread, which reports the results of requests through {@code owner}.
     *
     * @param onFailure receives the internal error that has ended the thread. It must stop the service, because nothing
     *     limits what a power failure loses from then on.
     */
    void startThread(Executor owner, Consumer<Throwable> onFailure) {
        thread = Thread.ofPlatform()
                .daemon()
                .name("write-ahead log sync")
                .uncaughtExceptionHandler((_, failure) -> onFailure.accept(failure))
                .start(() -> run(owner));
    }

    @Override
    public void start(Consumer<Boolean> done) {
        requests.add(done);
        wakeUp.release();
    }

    private void run(Executor owner) {
        try {
            long next = System.nanoTime() + PERIOD_NANOS;
            while (!isClosed) {
                boolean _ = wakeUp.tryAcquire(next - System.nanoTime(), TimeUnit.NANOSECONDS);
                wakeUp.drainPermits();
                List<Consumer<Boolean>> batch = new ArrayList<>();
                requests.drainTo(batch);
                if (!batch.isEmpty()) {
                    boolean isOnDisk = requested.getAsBoolean();
                    owner.execute(() -> batch.forEach(done -> done.accept(isOnDisk)));
                }
                if (System.nanoTime() - next >= 0) {
                    next = System.nanoTime() + PERIOD_NANOS;
                    periodic.run();
                }
            }
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        } catch (ServiceStoppedException ended) {
            // Nothing is written without the owner thread, and closing the database syncs what is left.
        }
    }

    /** Stops the thread and waits until it has ended. */
    @Override
    public void close() {
        isClosed = true;
        wakeUp.release();
        if (thread != null) {
            UninterruptibleJoin.await(thread);
        }
    }
}
