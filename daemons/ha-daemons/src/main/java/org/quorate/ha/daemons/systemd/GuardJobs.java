package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.util.Set;

/** Finds out whether the guard outlives the manager. */
public final class GuardJobs {
    private GuardJobs() {}

    /** Returns whether systemd is about to stop the guard, which would then kill the services that are still under its lease. */
    public static boolean endsGuard(Systemctl systemctl) throws IOException {
        return SystemdJob.list(systemctl).stream()
                .anyMatch(job -> job.unit().equals("watchdog-mux.service")
                        && Set.of("stop", "restart", "try-restart").contains(job.type()));
    }
}
