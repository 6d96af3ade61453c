package org.quorate.diagnosis.fact;

/**
 * A running corosync or pmxcfs process.
 *
 * @param isQuorate whether it is Quorate's implementation
 * @param stopped whether a signal or a debugger has stopped it
 * @param ageMs the time since it started
 */
public record ProcessFacts(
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
