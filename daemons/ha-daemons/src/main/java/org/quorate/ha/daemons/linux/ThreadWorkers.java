package org.quorate.ha.daemons.linux;

import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Workers;

/** Runs each job on a thread of its own. The LRM limits their number. */
public final class ThreadWorkers implements Workers {
    /** The result of a job that fails to execute (spec 75 §7.5). */
    private static final int FAILED = 255;

    /** Health checks come every second, so the threads are reused. */
    private final Executor threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("lrm-worker").factory());

    private final HaLog log;
    private final Semaphore ended = new Semaphore(0);

    public ThreadWorkers(HaLog log) {
        this.log = log;
    }

    @Override
    public Supplier<OptionalInt> begin(IntSupplier work) {
        AtomicReference<OptionalInt> result = new AtomicReference<>(OptionalInt.empty());
        threads.execute(() -> {
            int code = FAILED;
            try {
                code = work.getAsInt();
            } catch (RuntimeException e) {
                log.error(e instanceof HaException ? String.valueOf(e.getMessage()) : "internal error in a job: " + e);
            } finally {
                result.set(OptionalInt.of(code));
                ended.release();
            }
        });
        return result::get;
    }

    @Override
    public void awaitAny(long millis) {
        try {
            if (ended.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
                ended.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HaException("interrupted", e);
        }
    }
}
