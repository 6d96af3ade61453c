package org.quorate.simulation.device;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.quorate.base.time.TimerQueue;
import org.quorate.simulation.SimulatedCluster;

/**
 * The event loop and the timers of one simulated process, from its start to its exit. Posted inputs run in order,
 * except while the process is paused or blocked.
 */
final class SimulatedEventLoop {
    private static final long LOOK_AGAIN_NANOS = 50_000_000;
    private static final long LATENCY_NANOS = 20_000;

    final TimerQueue timers = new TimerQueue();
    final List<Runnable> onEnd = new ArrayList<>();
    boolean isPaused;

    private final SimulatedCluster cluster;
    private final LongSupplier clock;
    private final BooleanSupplier isBlocked;
    private final Deque<Runnable> inbox = new ArrayDeque<>();
    private final Set<SimulatedTcpEndpoint> connections = new LinkedHashSet<>();
    private long wakeNanos = TimerQueue.NEVER;
    private boolean isAlive = true;

    SimulatedEventLoop(SimulatedCluster cluster, LongSupplier clock, BooleanSupplier isBlocked) {
        this.cluster = cluster;
        this.clock = clock;
        this.isBlocked = isBlocked;
    }

    boolean isAlive() {
        return isAlive;
    }

    Set<SimulatedTcpEndpoint> connections() {
        return connections;
    }

    /**
     * Ends the process.
     *
     * @param isNoticed whether its machine survives and closes its connections
     */
    void end(boolean isNoticed) {
        if (isAlive && isNoticed) {
            List.copyOf(connections).forEach(SimulatedTcpEndpoint::close);
        }
        isAlive = false;
        onEnd.forEach(Runnable::run);
        onEnd.clear();
    }

    void post(Runnable input) {
        inbox.add(input);
        wakeIn(0);
    }

    void wakeIn(long nanos) {
        long at = cluster.nowNanos() + Math.max(nanos, LATENCY_NANOS);
        if (isAlive && at < wakeNanos) {
            wakeNanos = at;
            cluster.schedule(at, () -> {
                if (isAlive && at == wakeNanos) {
                    wakeNanos = TimerQueue.NEVER;
                    step();
                }
            });
        }
    }

    private void step() {
        if (isPaused || isBlocked.getAsBoolean()) {
            wakeIn(LOOK_AGAIN_NANOS);
            return;
        }
        timers.setNow(clock.getAsLong());
        // After a pause, either a timer or an input may run first.
        if ((inbox.isEmpty() || cluster.random().nextInt(2) == 0) && timers.expireNext()) {
            wakeIn(0);
        } else if (!inbox.isEmpty()) {
            inbox.remove().run();
            wakeIn(0);
        } else if (timers.nextDeadlineNanos() != TimerQueue.NEVER) {
            wakeIn(timers.nextDeadlineNanos() - timers.nowNanos());
        }
    }
}
