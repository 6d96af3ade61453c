package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.util.List;
import org.quorate.host.systemd.Systemctl;

/**
 * A job in systemd's queue.
 *
 * @param type such as {@code start}, {@code stop} or {@code restart}
 * @param isWaiting whether the job waits for other jobs
 */
record SystemdJob(String unit, String type, boolean isWaiting) {
    static List<SystemdJob> list(Systemctl systemctl) throws IOException {
        return systemctl
                .run(Systemctl.ANSWER_TIME, List.of("list-jobs", "--full", "--no-legend"))
                .lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(columns -> columns.length > 3)
                .map(columns -> new SystemdJob(columns[1], columns[2], columns[3].equals("waiting")))
                .toList();
    }
}
