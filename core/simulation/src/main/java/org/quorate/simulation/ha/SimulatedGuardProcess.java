package org.quorate.simulation.ha;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.GuardHandover;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.ha.watchdog.WatchdogClientTable;

/**
 * One watchdog-mux process, with the real client table and with the real guard if the machine has one, from opening the device until it is
 * killed. The device is fed only if both agree.
 */
final class SimulatedGuardProcess {
    private static final WatchdogTimeouts TIMEOUTS = new WatchdogTimeouts(
            1, SimulatedWatchdogDevice.USUAL_TIMEOUT_SECONDS, SimulatedWatchdogDevice.USUAL_TIMEOUT_SECONDS);

    private static final long HANDOVER_PATIENCE_MILLIS = 10_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final HaSimulation all;
    private final HaMachine machine;
    private final SimulatedWatchdogDevice device;
    private final WatchdogClientTable logic;

    /** What is waiting in the sockets while the process is paused or being replaced. */
    private final Queue<Runnable> unread = new ArrayDeque<>();

    private @Nullable Guard guard;
    private @Nullable Runnable afterRetirement;

    /** The last decision about the device: its timeout, or nothing if it is not to be fed. */
    private OptionalInt feed = OptionalInt.empty();

    /** Counts the guard's turns, so that a planned one is dropped if an input has caused an earlier one. */
    private long turns;

    private long handOverUntil = NEVER;
    private boolean isPaused;
    private boolean isBeingReplaced;
    private boolean isOver;
    private int clients;

    SimulatedGuardProcess(HaSimulation all, HaMachine machine, SimulatedWatchdogDevice device) {
        this.all = all;
        this.machine = machine;
        this.device = device;
        logic = new WatchdogClientTable((level, message) -> {
            if (level == Level.ERROR) {
                all.note(machine.nodeId(), "watchdog-mux: " + message);
            }
        });
        device.setTimeout(TIMEOUTS.present());
        if (machine.hasGuard()) {
            all.violated(machine.guardMemory().start(startGuard(TIMEOUTS), machine));
            turn(requireNonNull(guard));
        } else {
            tick();
        }
    }

    private void tick() {
        if (isOver) {
            return;
        }
        if (isWorking() && logic.mayFeed(machine.monotonicMillis())) {
            device.feed();
        }
        all.schedule(HaSimulation.SECOND, this::tick);
    }

    // ---- the guard

    private Guard startGuard(WatchdogTimeouts timeouts) {
        guard = new Guard(
                new SimulatedGuardHost(all, machine, this),
                timeouts,
                machine.random().nextLong() | 1,
                machine.guardMillis());
        machine.guardMemory().watch(guard);
        return guard;
    }

    private void turn(Guard running) {
        long turn = ++turns;
        long now = machine.guardMillis();
        long next = running.tick(now);
        OptionalInt due = running.dueFeed(now);
        // A guard also declines if it has just fed the device, which leaves that decision the last one.
        if (due.isPresent() || running.phase() == GuardStatus.Phase.CONTAINING) {
            feed = logic.mayFeed(machine.monotonicMillis()) ? due : OptionalInt.empty();
            feedAsDecided();
        }
        if (afterRetirement != null && running.retire(now)) {
            end(afterRetirement);
        } else if (handOverUntil != NEVER) {
            tryHandover(running, now);
        }
        machine.setLeased(running.usesDevice() && running.phase() != GuardStatus.Phase.IDLE);
        all.schedule(machine.nanosOf(Math.max(1, next - now)), () -> {
            if (turn == turns && isReading()) {
                turn(running);
            }
        });
    }

    private void feedAsDecided() {
        if (feed.isPresent()) {
            boolean changes = device.setTimeout(feed.getAsInt());
            device.feed();
            if (changes && guard != null) {
                guard.timeoutSet(feed.getAsInt(), machine.guardMillis());
            }
        }
    }

    void receive(Heartbeat heartbeat) {
        if (guard != null && !isBeingReplaced) {
            handle(() -> requireNonNull(guard).receive(heartbeat, machine.guardMillis()));
        }
    }

    /** Carries out a request. The process must have a guard, and be {@link #isReading reading}. */
    GuardStatus answer(GuardRequest request) {
        Guard running = requireNonNull(guard);
        GuardStatus.Phase before = running.phase();
        GuardStatus status = running.handle(request, machine.guardMillis());
        if (request instanceof GuardRequest.Acquire || status.phase() != before) {
            turn(running);
        }
        return status;
    }

    void workDone(Set<String> leftPaused) {
        Guard running = requireNonNull(guard);
        running.workDone(leftPaused);
        turn(running);
    }

    void servicesRun() {
        requireNonNull(guard).servicesRun(machine.guardMillis());
    }

    /** Lets the process do something after a time, or as soon as it runs again. */
    void later(long nanos, Runnable work) {
        all.schedule(nanos, () -> handle(work));
    }

    /** Replaces the guard by a new one that inherits the lease, the sockets and the device. */
    void upgrade() {
        if (guard != null && isReading()) {
            handOverUntil = machine.guardMillis() + HANDOVER_PATIENCE_MILLIS;
        }
    }

    private void tryHandover(Guard former, long now) {
        GuardHandover handover = former.handOver(now).orElse(null);
        if (handover != null) {
            handOverUntil = NEVER;
            isBeingReplaced = true;
            all.schedule(machine.between(300, 3_000), () -> {
                isBeingReplaced = false;
                inherit(former, handover);
                catchUp();
            });
        } else if (now > handOverUntil) {
            handOverUntil = NEVER;
            former.cancelHandover();
            all.note(machine.nodeId(), "guard: the upgrade is given up");
        }
    }

    private void inherit(Guard former, GuardHandover handover) {
        if (isOver) {
            return;
        }
        all.note(machine.nodeId(), "guard: was upgraded");
        Guard successor = startGuard(handover.timeouts());
        long now = machine.guardMillis();
        if (former.config().isPresent()) {
            GuardStatus _ =
                    successor.handle(new GuardRequest.Configure(former.config().get(), true), now);
        }
        successor.inherit(handover, now);
    }

    /** Delivers SIGTERM to a process with a guard, and runs the action when it has ended. */
    void retire(Runnable action) {
        afterRetirement = action;
    }

    /** Lets a guard that ends cleanly in a shutdown of the cluster write its file. */
    void keepMemory() {
        if (guard != null && isReading() && guard.phase() == GuardStatus.Phase.IDLE && !hasClients()) {
            machine.guardMemory().keep(guard.memory(machine.guardMillis()));
        }
    }

    boolean isRetiring() {
        return afterRetirement != null;
    }

    private void end(Runnable action) {
        kill();
        if (!logic.isActive()) {
            device.disarm();
        }
        machine.later(0, action);
    }

    /** Returns whether a guard runs its services under a lease. */
    boolean holdsLease() {
        return guard != null && guard.phase() == GuardStatus.Phase.RUNNING;
    }

    boolean isContaining() {
        return guard != null && guard.phase() == GuardStatus.Phase.CONTAINING;
    }

    /** Returns the nodes with which the guard exchanges heartbeats now. It knows none until a manager has configured it. */
    Optional<Roster> roster() {
        return guard == null || !isReading() ? Optional.empty() : guard.config().map(GuardConfig::roster);
    }

    // ---- the clients of watchdog-mux

    /** Returns whether a daemon has its watchdog open, or has died with it. */
    boolean hasClients() {
        return logic.isActive();
    }

    /** Accepts a client, and returns the number of its connection. */
    int connect(int pid) {
        int client = ++clients;
        handle(() -> logic.connect(client, pid, machine.monotonicMillis()));
        return client;
    }

    void send(int client, byte[] bytes) {
        handle(() -> logic.receive(client, bytes, bytes.length, machine.monotonicMillis()));
    }

    void disconnect(int client) {
        handle(() -> logic.disconnect(client));
    }

    // ---- the process

    /** Handles an input now, or as soon as the process runs again. */
    void handle(Runnable input) {
        if (isReading()) {
            input.run();
        } else if (!isOver) {
            unread.add(input);
        }
    }

    /** Pauses the process at the worst point, which is between its decision to feed the device and the feeding. */
    void pause() {
        if (isReading() && guard != null) {
            turn(guard);
        } else if (isReading()) {
            feed = logic.mayFeed(machine.monotonicMillis()) ? OptionalInt.of(TIMEOUTS.present()) : OptionalInt.empty();
        }
        isPaused = true;
    }

    void resume() {
        if (isPaused && !isOver) {
            isPaused = false;
            feedAsDecided();
            catchUp();
        }
    }

    void whenResumed(Runnable action) {
        if (isPaused) {
            unread.add(action);
        } else {
            action.run();
        }
    }

    /** Handles what has piled up while the process did not run. */
    void catchUp() {
        while (isReading() && !unread.isEmpty()) {
            unread.remove().run();
        }
        if (guard != null && isReading()) {
            turn(guard);
        }
    }

    /** Ends the process. Linux takes the closing of the device for one more feed. */
    void kill() {
        if (!isOver) {
            isOver = true;
            if (guard == null || guard.usesDevice()) {
                device.feed();
            }
        }
    }

    boolean isOver() {
        return isOver;
    }

    boolean isWorking() {
        return !isOver && !isPaused && !machine.suspension().isAsleep();
    }

    /** Returns whether the process handles inputs at this moment. */
    boolean isReading() {
        return isWorking() && !isBeingReplaced;
    }

    /** Returns whether the process has left the marker that keeps a successor from starting (spec 75 §10.2). */
    boolean hasLeftMarker() {
        return logic.isActive() || (guard != null && guard.usesDevice() && guard.phase() != GuardStatus.Phase.IDLE);
    }
}
