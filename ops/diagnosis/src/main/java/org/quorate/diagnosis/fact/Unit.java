package org.quorate.diagnosis.fact;

/**
 * A service of systemd.
 *
 * @param name without {@code .service}
 * @param state {@code active}, {@code inactive}, {@code failed}, {@code activating}, {@code deactivating} …
 * @param ageMs since it got that state
 * @param result {@code success}, or how it failed
 * @param status with which its process ended
 * @param masked nothing can start it
 * @param frozen by {@code systemctl freeze}
 * @param cpuQuota processor time a second, such as {@code 50ms}; empty without a limit
 */
public record Unit(
        String name,
        String state,
        long ageMs,
        String result,
        int status,
        boolean enabled,
        boolean masked,
        boolean frozen,
        String cpuQuota) {
    public static final String ENGINE = "corosync";
    public static final String FILES = "pve-cluster";
    public static final String DEVICE = "corosync-qdevice";
    public static final String API = "quorate-api";

    public boolean isActive() {
        return state.equals("active");
    }
}
