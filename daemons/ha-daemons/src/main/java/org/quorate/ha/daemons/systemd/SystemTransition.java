package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.util.List;

/** What systemd is about to do with the machine (spec 75 §10.3). */
public enum SystemTransition {
    NONE,
    SHUTDOWN,
    REBOOT;

    /** Reads the transition from the queued jobs. As in Proxmox VE, kexec counts as a shutdown. */
    public static SystemTransition query(Systemctl systemctl) throws IOException {
        List<String> units = systemctl
                .run(Systemctl.ANSWER_TIME, List.of("list-jobs", "--full", "--no-legend"))
                .lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(columns -> columns.length > 2 && columns[2].equals("start"))
                .map(columns -> columns[1])
                .toList();
        if (!units.contains("shutdown.target")) {
            return NONE;
        }
        return units.contains("reboot.target") ? REBOOT : SHUTDOWN;
    }
}
