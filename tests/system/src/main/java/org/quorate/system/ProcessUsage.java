package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.host.ProcStat;

/**
 * Reads the CPU and memory usage of a running process from {@code /proc}.
 *
 * @param pid the process id
 */
public record ProcessUsage(long pid) {
    /** Returns the CPU time used since the start, in seconds. */
    public double cpuSeconds() {
        try {
            ProcStat stat = new ProcStat(Files.readString(Path.of("/proc/" + pid + "/stat")));
            return stat.cpuTicks() * ProcStat.TICK_MILLIS / 1000.0;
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
