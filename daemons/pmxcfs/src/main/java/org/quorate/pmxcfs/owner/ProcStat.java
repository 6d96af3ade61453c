package org.quorate.pmxcfs.owner;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The kernel's view of a process or thread, from proc_pid_stat(5).
 *
 * @param isRunnable whether it is running or waiting for a CPU
 * @param cpuTicks its user and system time, in clock ticks
 * @param startTicks when it started, in clock ticks since the boot
 */
public record ProcStat(boolean isRunnable, long majorFaults, long cpuTicks, long startTicks) {
    /** Reads the state of the task with this directory in /proc. The result is empty if it has exited or is hidden. */
    public static Optional<ProcStat> read(Path directory) {
        try {
            String stat = Files.readString(directory.resolve("stat"), ISO_8859_1);
            // These are the fields from the third on. The second can contain anything.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Optional.of(new ProcStat(
                    fields[0].equals("R"),
                    Long.parseLong(fields[9]),
                    Long.parseLong(fields[11]) + Long.parseLong(fields[12]),
                    Long.parseLong(fields[19])));
        } catch (IOException invisible) {
            return Optional.empty();
        }
    }
}
