package org.quorate.diagnosis.fact;

import org.jspecify.annotations.Nullable;

/**
 * The CPUs, load and memory of a machine.
 *
 * @param load the one-minute load average
 * @param governor the frequency governor of the first CPU; empty without cpufreq
 * @param driver the cpufreq driver
 * @param runQueue {@code null} in an old report archive
 */
public record CpuAndMemoryFacts(
        int processors,
        double load,
        String governor,
        String driver,
        long availableKib,
        @Nullable RunQueueFacts runQueue) {
    /** The threads per CPU from which a machine is overloaded. A machine that is merely well used has one or two. */
    public static final int OVERLOAD_PER_CPU = 5;

    /**
     * Returns whether the machine is known to be overloaded. The load average alone does not show that: it lags,
     * and counts threads that wait for a disk.
     */
    public boolean isOverloaded() {
        return runQueue != null && Math.min(load, runQueue.runnable()) >= (double) OVERLOAD_PER_CPU * runQueue.cpus();
    }
}
