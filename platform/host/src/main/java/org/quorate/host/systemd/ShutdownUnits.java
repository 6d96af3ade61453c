package org.quorate.host.systemd;

import java.nio.file.Path;
import java.util.List;

/** The units that carry out {@code ha-manager shutdown} on one node. systemd powers the node off even if every daemon hangs. */
public final class ShutdownUnits {
    /** Exists from the beginning of the shutdown, and has its timeout in seconds. */
    public static final Path MARKER = Path.of("/run/quorate/shutdown");

    /** Matches the unit that runs while the shutdown has a deadline. */
    public static final String POWER_CUTS = "quorate-power-cut@*.service";

    private ShutdownUnits() {}

    /**
     * Returns the arguments of systemctl that begin the shutdown. They may be repeated, and the earliest of the times then holds.
     *
     * @param deadlineSeconds after this time the node powers off by force; 0 for never
     */
    public static List<String> begin(int timeoutSeconds, int deadlineSeconds) {
        String unit = "quorate-shutdown@" + timeoutSeconds + ".service";
        return deadlineSeconds == 0 ? List.of("start", unit) : List.of("start", powerCut(deadlineSeconds), unit);
    }

    /** Returns the arguments of systemctl that write the caches to the disks and power off, without stopping anything. */
    public static List<String> cutPower() {
        return List.of("start", powerCut(0));
    }

    /** Returns the arguments of systemctl that cancel the running backups of Proxmox VE. */
    public static List<String> stopBackups() {
        return List.of("start", "--no-block", "quorate-stop-backups.service");
    }

    /** Returns the arguments of systemctl that stop pve-guests, which refuses {@code systemctl stop}. */
    public static List<String> stopGuests() {
        return List.of("start", "--no-block", "quorate-stop-guests.target");
    }

    private static String powerCut(int seconds) {
        return "quorate-power-cut@" + seconds + ".service";
    }
}
