package org.quorate.diagnosis.fact;

/**
 * The CPUs, load and memory of a machine.
 *
 * @param load the one-minute load average
 * @param governor the frequency governor of the first CPU; empty without cpufreq
 * @param driver the cpufreq driver
 */
public record CpuAndMemoryFacts(int processors, double load, String governor, String driver, long availableKib) {}
