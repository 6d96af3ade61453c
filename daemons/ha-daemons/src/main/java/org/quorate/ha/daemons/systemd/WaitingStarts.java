package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.quorate.host.systemd.Systemctl;

/**
 * Resolves a deadlock of the manager's stop. systemd starts no unit while one that is ordered after it stops, and the manager cannot
 * stop without corosync and pmxcfs. {@code systemctl restart corosync quorate-ha} would therefore end in a reset of the node.
 */
public final class WaitingStarts {
    private static final Set<String> NEEDED = Set.of("corosync.service", "pve-cluster.service");

    private WaitingStarts() {}

    /** Lets the start of these units go ahead if they are down and their job waits, and returns those units. */
    public static List<String> release(Systemctl systemctl) throws IOException {
        List<String> released = new ArrayList<>();
        for (SystemdJob job : SystemdJob.list(systemctl)) {
            if (NEEDED.contains(job.unit()) && job.isWaiting() && isStartOfStoppedUnit(systemctl, job)) {
                systemctl.run(
                        Systemctl.ANSWER_TIME,
                        List.of(job.type(), "--no-block", "--job-mode=ignore-dependencies", "--", job.unit()));
                released.add(job.unit());
            }
        }
        return released;
    }

    /** The job of Restart= is a restart of a unit that is down. The restart of a running unit is right to wait. */
    private static boolean isStartOfStoppedUnit(Systemctl systemctl, SystemdJob job) throws IOException {
        if (!job.type().equals("restart")) {
            return job.type().equals("start");
        }
        UnitStatus status = Objects.requireNonNull(
                UnitStatus.query(systemctl, List.of(job.unit())).get(job.unit()));
        return !status.activeState().equals("active");
    }
}
