package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the CPU and memory usage of a running process from {@code /proc}.
 *
 * @param pid the process id
 */
public record ProcessUsage(long pid) {
    private static final double TICKS_A_SECOND = 100;
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;

    /** Returns the CPU time used since the start, in seconds. */
    public double cpuSeconds() {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS])) / TICKS_A_SECOND;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the highest resident memory since the start, in MiB. */
    public double peakMebibytes() {
        return kibibytes("VmHWM:") / 1024.0;
    }

    /** Returns the resident memory in MiB, including shared pages. */
    public double residentMebibytes() {
        return kibibytes("VmRSS:") / 1024.0;
    }

    /** Returns the resident memory that is not backed by a file, in MiB. */
    public double anonymousMebibytes() {
        return (kibibytes("RssAnon:") + kibibytes("RssShmem:")) / 1024.0;
    }

    private long kibibytes(String key) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
                if (line.startsWith(key)) {
                    return Long.parseLong(line.replaceAll("\\D", ""));
                }
            }
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
