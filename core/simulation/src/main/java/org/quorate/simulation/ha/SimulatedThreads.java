package org.quorate.simulation.ha;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.SimulatedCluster;

/** The threads of one run. At most one of them runs at a time, within an event of the cluster. */
final class SimulatedThreads {
    private final SimulatedCluster cluster;
    private final CoroutineThreads carriers;
    private final Set<SimulatedThread> alive = new LinkedHashSet<>();
    private @Nullable SimulatedThread current;

    SimulatedThreads(SimulatedCluster cluster, CoroutineThreads carriers) {
        this.cluster = cluster;
        this.carriers = carriers;
    }

    /** Creates a thread, which begins to run after the current event. */
    SimulatedThread start(Runnable body) {
        return start(body, Runnable::run);
    }

    /** Creates a thread that runs only when its scheduler lets it. */
    SimulatedThread start(Runnable body, Consumer<Runnable> scheduler) {
        SimulatedThread thread = new SimulatedThread(this, cluster, new Coroutine(carriers, body), scheduler);
        alive.add(thread);
        return thread;
    }

    /** Returns the thread that calls this. */
    SimulatedThread current() {
        return Objects.requireNonNull(current, "the event loop itself must not block");
    }

    /** Makes this thread the current one while it has control. */
    void switchTo(SimulatedThread thread, Runnable handOver) {
        SimulatedThread before = current;
        current = thread;
        try {
            handOver.run();
        } finally {
            current = before;
            if (thread.isOver()) {
                alive.remove(thread);
            }
        }
    }

    void killAll() {
        List.copyOf(alive).forEach(SimulatedThread::kill);
    }
}
