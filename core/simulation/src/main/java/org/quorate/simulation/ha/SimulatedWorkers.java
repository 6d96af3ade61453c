package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.spi.Workers;

/** Runs each job of one LRM on a thread of its own. */
final class SimulatedWorkers implements Workers {
    private final HaSimulation all;
    private final HaMachine machine;
    private final List<SimulatedThread> workers = new ArrayList<>();
    private @Nullable Runnable wakeLrm;
    private boolean hasJobEnded;
    private int actionsUntilPause;

    SimulatedWorkers(HaSimulation all, HaMachine machine) {
        this.machine = machine;
        this.all = all;
    }

    @Override
    public Supplier<OptionalInt> begin(IntSupplier work) {
        all.threads().current().enter(CallKind.JOB);
        OptionalInt[] result = {OptionalInt.empty()};
        workers.removeIf(SimulatedThread::isOver);
        workers.add(machine.startThread(() -> {
            result[0] = OptionalInt.of(work.getAsInt());
            hasJobEnded = true;
            if (wakeLrm != null) {
                wakeLrm.run();
            }
        }));
        return () -> result[0];
    }

    @Override
    public void awaitAny(long millis) {
        if (!hasJobEnded) {
            all.threads().current().await(done -> {
                wakeLrm = done;
                all.schedule(millis * HaSimulation.MILLI, done);
            });
            wakeLrm = null;
        }
        hasJobEnded = false;
    }

    /** Pauses the worker that is about to make the {@code count}th start, stop or move from now on. */
    void pauseBeforeAction(int count) {
        actionsUntilPause = count;
    }

    /** Marks the beginning of a start, a stop or a move. */
    void enterAction() {
        SimulatedThread thread = all.threads().current();
        if (actionsUntilPause > 0 && workers.contains(thread) && --actionsUntilPause == 0) {
            thread.pauseBefore(CallKind.ACTION, 1);
        }
        thread.enter(CallKind.ACTION);
    }

    /** Returns whether the calling thread does a job, and is not the LRM's own. */
    boolean isInJob() {
        return workers.contains(all.threads().current());
    }

    void resume() {
        actionsUntilPause = 0;
        List.copyOf(workers).forEach(SimulatedThread::resume);
    }

    boolean isAnyPaused() {
        return workers.stream().anyMatch(SimulatedThread::isPaused);
    }

    void kill() {
        workers.forEach(SimulatedThread::kill);
    }
}
