package org.quorate.diagnosis.fact;

/**
 * @param load average of a minute
 * @param governor of the first processor; empty without cpufreq
 * @param driver of cpufreq
 */
public record Machine(int processors, double load, String governor, String driver, long availableKib) {}
