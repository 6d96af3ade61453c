package org.quorate.simulation.ha;

import org.quorate.ha.spi.HaClock;

/**
 * The clocks of a machine, as its threads read them.
 *
 * @param isWallOnly whether durations are measured by the wall clock too, as Proxmox's daemons do (spec 75 §10.1)
 */
record SimulatedHaClock(HaMachine machine, SimulatedThreads threads, boolean isWallOnly) implements HaClock {
    @Override
    public long monotonicMillis() {
        threads.current().enter(CallKind.CLOCK);
        return isWallOnly ? machine.files().wallClock() * 1000L : machine.monotonicMillis();
    }

    @Override
    public long epochSeconds() {
        threads.current().enter(CallKind.CLOCK);
        return machine.files().wallClock();
    }

    @Override
    public void sleep(long millis) {
        threads.current().sleep(millis * HaSimulation.MILLI);
    }
}
