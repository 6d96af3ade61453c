package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.util.List;
import org.quorate.host.systemd.Systemctl;

/** What systemd is about to do with the machine (spec 75 §10.3). */
public enum SystemTransition {
    NONE,
    SHUTDOWN,
    REBOOT;

    /** Reads the transition from the queued jobs. As in Proxmox VE, kexec counts as a shutdown. */
    public static SystemTransition query(Systemctl systemctl) throws IOException {
        List<String> units = SystemdJob.list(systemctl).stream()
                .filter(job -> job.type().equals("start"))
                .map(SystemdJob::unit)
                .toList();
        if (!units.contains("shutdown.target")) {
            return NONE;
        }
        return units.contains("reboot.target") || units.contains("soft-reboot.target") ? REBOOT : SHUTDOWN;
    }
}
