package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.quorate.host.BootId;
import org.quorate.host.ProcStat;

/**
 * Identifies one run of corosync by the boot, its pid and its start time. The number is stored in the commit log, so
 * the formula must not change.
 *
 * <p>A part that /proc does not show is left out. Two runs may then count as one, which is the safe error: the node
 * assumes that others wrote with its vote, and waits for them.
 */
final class DaemonInstance {
    private DaemonInstance() {}

    /**
     * Returns the number for a process.
     *
     * @param pid 0 if the daemon is in a PID namespace that is not visible here
     */
    static long of(Path proc, int pid) {
        long startTicks = ProcStat.readIfVisible(proc.resolve(Integer.toString(pid)))
                .map(ProcStat::startTicks)
                .orElse(0L);
        String identity = bootId(proc) + " " + pid + " " + startTicks;
        return UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).getLeastSignificantBits();
    }

    private static String bootId(Path proc) {
        try {
            return BootId.read(proc);
        } catch (IOException hidden) {
            return "";
        }
    }
}
