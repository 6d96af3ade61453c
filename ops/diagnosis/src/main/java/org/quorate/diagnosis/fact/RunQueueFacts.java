package org.quorate.diagnosis.fact;

import java.util.List;

/**
 * The competition for a machine's CPUs at the end of a collection.
 *
 * @param cpus the CPUs that the kernel has; a container may be allowed fewer
 * @param runnable the threads that have or want a CPU
 * @param delayedMs by how much the competition has stretched the collection
 * @param busiest the programs that use the most CPU time, in descending order; measured only at a high load average
 */
public record RunQueueFacts(int cpus, int runnable, long delayedMs, List<Program> busiest) {
    /**
     * The busy processes of one name.
     *
     * @param pid the busiest of them
     * @param unit the systemd unit of that process; empty if it has none
     * @param percent their share of the time of all CPUs, from 0 to 100
     */
    public record Program(String name, int processes, long pid, String unit, int percent) {}
}
