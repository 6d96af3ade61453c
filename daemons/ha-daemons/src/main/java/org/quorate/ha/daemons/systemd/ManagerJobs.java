package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.host.systemd.Systemctl;

/** Finds out why systemd stops the manager. */
public final class ManagerJobs {
    private static final Set<String> MANAGER_UNITS = Set.of("quorate-ha.service", "pve-ha-lrm.service");
    private static final Set<String> RESTARTS = Set.of("restart", "try-restart");

    private ManagerJobs() {}

    /**
     * Returns why the manager ends on a node that stays up. It detaches if it will be back soon, and the guard stays. A plain stop ends the
     * lease instead, because operators of Proxmox VE stop the LRM in order to work on the network.
     */
    public static ExitReason exitReason(Systemctl systemctl, boolean isUpgrade) throws IOException {
        List<SystemdJob> jobs = SystemdJob.list(systemctl);
        boolean restarts =
                jobs.stream().anyMatch(job -> MANAGER_UNITS.contains(job.unit()) && RESTARTS.contains(job.type()));
        List<String> ofGuard = jobs.stream()
                .filter(job -> job.unit().equals("watchdog-mux.service"))
                .map(SystemdJob::type)
                .toList();
        if (ofGuard.contains("stop")) {
            return ExitReason.STOP_WITH_GUARD;
        }
        return (restarts || isUpgrade) && ofGuard.stream().noneMatch(RESTARTS::contains)
                ? ExitReason.DETACH
                : ExitReason.RESTART;
    }
}
