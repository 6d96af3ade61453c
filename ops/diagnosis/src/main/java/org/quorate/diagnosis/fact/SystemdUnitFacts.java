package org.quorate.diagnosis.fact;

import java.util.List;

/**
 * The state of a systemd service.
 *
 * @param name the name without {@code .service}
 * @param state {@code active}, {@code inactive}, {@code failed}, {@code activating}, {@code deactivating} and so on
 * @param ageMs the time since it entered that state
 * @param result {@code success}, or how it failed
 * @param status the exit status of its process
 * @param masked whether it is masked, so that nothing can start it
 * @param frozen whether {@code systemctl freeze} has frozen it
 * @param cpuQuota the CPU time allowed per second, such as {@code 50ms}; empty if there is no limit
 */
public record SystemdUnitFacts(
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
    public static final String WATCHDOG_MUX = "watchdog-mux";
    public static final String HA = "quorate-ha";
    public static final List<String> PROXMOX_HA = List.of("pve-ha-crm", "pve-ha-lrm");

    public boolean isActive() {
        return state.equals("active");
    }
}
