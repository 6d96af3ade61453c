package org.quorate.simulation.ha;

import static org.quorate.simulation.ha.HaSimulation.MILLI;

import java.util.ArrayList;
import java.util.List;
import org.quorate.ha.lease.LeaseTimes;

/** Stops a whole machine for a time, together with its watchdog and its monotonic clock. */
public final class Suspension {
    /** A heartbeat, with a margin for its round trip. */
    private static final long NOTICE_NANOS = 600 * MILLI;

    private final HaSimulation all;
    private final HaMachine machine;
    private final SimulatedWatchdogDevice device;
    private final List<Runnable> deferred = new ArrayList<>();
    private boolean isAsleep;
    private boolean isCounted;
    private int sleeps;
    private long sinceNanos;
    private long sleptNanos;
    private long uncountedNanos;
    private long containByNanos;

    Suspension(HaSimulation all, HaMachine machine, SimulatedWatchdogDevice device) {
        this.all = all;
        this.machine = machine;
        this.device = device;
    }

    /**
     * Suspends the machine.
     *
     * @param counted whether the guard's clock counts the time, as after a suspend to RAM and unlike in a paused virtual machine
     */
    public void begin(long nanos, boolean counted) {
        if (isAsleep || !machine.hasPower()) {
            return;
        }
        isAsleep = true;
        isCounted = counted;
        sinceNanos = machine.node().clockNanos();
        device.stopTimer();
        machine.node().setAddressed(false);
        machine.node().pause();
        int sleep = ++sleeps;
        all.schedule(nanos, () -> {
            if (sleep == sleeps) {
                end();
            }
        });
    }

    void onBoot() {
        sleptNanos = 0;
        uncountedNanos = 0;
        containByNanos = 0;
    }

    void end() {
        if (!isAsleep) {
            return;
        }
        isAsleep = false;
        long nanos = machine.node().clockNanos() - sinceNanos;
        sleptNanos += nanos;
        uncountedNanos += isCounted ? 0 : nanos;
        device.continueTimer();
        machine.node().setAddressed(true);
        machine.node().resume();
        if (machine.hasPower()) {
            wake();
        }
        deferred.forEach(action -> all.schedule(0, action));
        deferred.clear();
    }

    private void wake() {
        all.note(machine.nodeId(), "wakes up");
        long nanos = NOTICE_NANOS + Math.min(machine.longestContainmentNanos(), device.timeoutNanos());
        containByNanos = all.nowNanos() + nanos;
        machine.later(nanos, () -> all.services().forEach(service -> service.demandContainedOn(machine)));
        SimulatedGuardProcess guardProcess = machine.guardProcess();
        if (guardProcess != null) {
            // The guard's timer has stopped too, so the managers may run first.
            machine.later(machine.between(0, (int) LeaseTimes.HEARTBEAT), guardProcess::catchUp);
        }
    }

    /** Runs the action now, or when the machine wakes up. */
    void whenAwake(Runnable action) {
        if (isAsleep) {
            deferred.add(action);
        } else {
            action.run();
        }
    }

    boolean isAsleep() {
        return isAsleep;
    }

    /** Returns whether the machine sleeps, or has not yet had the time to contain its services since. */
    boolean isUnaware() {
        return isAsleep || all.nowNanos() < containByNanos;
    }

    /** Returns the time that the monotonic clock has missed. */
    long sleptNanos() {
        return sleptNanos;
    }

    /** Returns the time that the guard's clock has missed. */
    long uncountedNanos() {
        return uncountedNanos;
    }
}
