package org.quorate.simulation.ha;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.SimulatedCluster;

/** A thread of a simulated process. It blocks in virtual time, and can be paused before any call, or killed. */
final class SimulatedThread {
    private final SimulatedThreads all;
    private final SimulatedCluster cluster;
    private final Coroutine coroutine;
    private final Consumer<Runnable> scheduler;

    /** Counts the waits, so that the late end of an earlier one is ignored. */
    private long waits;

    private boolean isPaused;
    private boolean isRunnable;
    private boolean isInterruptible;
    private @Nullable CallKind pauseBefore;
    private int callsUntilPause;

    SimulatedThread(SimulatedThreads all, SimulatedCluster cluster, Coroutine coroutine, Consumer<Runnable> scheduler) {
        this.scheduler = scheduler;
        this.all = all;
        this.cluster = cluster;
        this.coroutine = coroutine;
        cluster.schedule(cluster.nowNanos(), () -> wake(0));
    }

    // ---- called by the thread itself

    /** Marks the beginning of a call to the machine, where a planned pause takes effect. */
    void enter(CallKind kind) {
        coroutine.throwIfKilled();
        if ((pauseBefore == kind || pauseBefore == CallKind.CALL) && --callsUntilPause == 0) {
            pauseBefore = null;
            isPaused = true;
            isRunnable = true;
            coroutine.suspend();
        }
    }

    /** Starts something, and blocks until that runs the callback that it is given. */
    void await(Consumer<Runnable> begin) {
        coroutine.throwIfKilled();
        long wait = waits;
        begin.accept(() -> cluster.schedule(cluster.nowNanos(), () -> wake(wait)));
        coroutine.suspend();
    }

    void sleep(long nanos) {
        coroutine.throwIfKilled();
        long wait = waits;
        cluster.schedule(cluster.nowNanos() + nanos, () -> wake(wait));
        coroutine.suspend();
    }

    /** Sleeps until the time is over or {@link #interrupt} is called. */
    void sleepInterruptibly(long nanos) {
        isInterruptible = true;
        sleep(nanos);
        isInterruptible = false;
    }

    // ---- called from outside

    private void wake(long wait) {
        if (wait == waits) {
            waits++;
            isRunnable = true;
            scheduler.accept(this::runIfPossible);
        }
    }

    private void runIfPossible() {
        if (isRunnable && !isPaused) {
            isRunnable = false;
            all.switchTo(this, coroutine::resume);
        }
    }

    void interrupt() {
        if (isInterruptible && !isRunnable) {
            long wait = waits;
            cluster.schedule(cluster.nowNanos(), () -> wake(wait));
        }
    }

    void pause() {
        isPaused = true;
    }

    /** Pauses the thread just before the {@code count}th call of this kind from now on. */
    void pauseBefore(CallKind kind, int count) {
        pauseBefore = kind;
        callsUntilPause = count;
    }

    /** Lets a paused thread continue, and cancels a planned pause. */
    void resume() {
        pauseBefore = null;
        isPaused = false;
        scheduler.accept(this::runIfPossible);
    }

    void kill() {
        all.switchTo(this, coroutine::kill);
    }

    boolean isPaused() {
        return isPaused && !isOver();
    }

    boolean isOver() {
        return coroutine.isOver();
    }
}
