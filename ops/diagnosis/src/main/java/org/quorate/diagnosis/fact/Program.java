package org.quorate.diagnosis.fact;

/**
 * A running process.
 *
 * @param isQuorate else it is the original
 * @param stopped by a signal or a debugger
 * @param ageMs since its start
 */
public record Program(
        String name,
        long pid,
        boolean isQuorate,
        boolean stopped,
        long ageMs,
        long residentKib,
        long swappedKib,
        long cpuMs) {
    public static final String ENGINE = "corosync";
    public static final String FILES = "pmxcfs";
}
