package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.quorate.ha.lease.GuardedService;

/** Works on services in the order of the calls, on a thread of its own, because each step can hang. */
public final class ContainmentWorker {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    @FunctionalInterface
    private interface Work {
        void attempt() throws IOException;
    }

    private final Executor thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("containment").factory());
    private final HungExits exits = new HungExits(Path.of("/proc"));
    private final Consumer<String> log;
    private final AtomicInteger orders = new AtomicInteger();
    private volatile String obstacle = "";

    /**
     * Creates the worker.
     *
     * @param log receives the decisions, and each new reason why an attempt has failed
     */
    public ContainmentWorker(Consumer<String> log) {
        this.log = log;
    }

    /** Returns what the present containment waits for. */
    public String obstacle() {
        return obstacle;
    }

    /** Returns whether nothing is left to do. */
    public boolean isIdle() {
        return orders.get() == 0;
    }

    /**
     * Contains services.
     *
     * @param isIsolation whether the lease is running out; otherwise paused services are killed after the node has returned
     * @param canReset whether the node has a watchdog
     * @param verified gets the ids of the services that stay paused. It runs on the worker's thread, and never if the containment cannot
     *     be verified.
     */
    public void contain(
            List<GuardedService> services, boolean isIsolation, boolean canReset, Consumer<Set<String>> verified) {
        Containment containment = new Containment(services, isIsolation, canReset, exits, text -> obstacle = text, log);
        if (isIdle()) {
            // Without a lease, the guard asks for the reason before the first attempt has begun.
            obstacle = "the containment has only just begun";
        }
        submit(containment::attempt, () -> verified.accept(containment.leftPaused()));
    }

    public void resume(List<GuardedService> services) {
        submit(
                () -> {
                    // A containment that has been ordered meanwhile must not wait for a resumption that fails.
                    if (orders.get() == 1) {
                        Containment.resume(services);
                    }
                },
                () -> {});
    }

    private void submit(Work work, Runnable done) {
        orders.incrementAndGet();
        thread.execute(() -> {
            String reported = "";
            for (Duration pause = FIRST_PAUSE; !succeeds(work); pause = longer(pause)) {
                if (!obstacle.equals(reported)) {
                    reported = obstacle;
                    log.accept("the containment is not verified yet: " + reported);
                }
                LockSupport.parkNanos(pause.toNanos());
            }
            orders.decrementAndGet();
            done.run();
        });
    }

    private static Duration longer(Duration pause) {
        Duration next = pause.plus(pause.dividedBy(4));
        return next.compareTo(LONGEST_PAUSE) < 0 ? next : LONGEST_PAUSE;
    }

    private boolean succeeds(Work work) {
        try {
            work.attempt();
            return true;
        } catch (IOException | RuntimeException e) {
            // Even a bug must not end the attempts, because the guard waits for them.
            obstacle = e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString();
            return false;
        }
    }
}
