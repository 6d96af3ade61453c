package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.host.ProcStat;

/**
 * Reads the resource usage of a running process from {@code /proc}.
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

    /** Returns how often the threads that exist now have gone to sleep, which is the number of their voluntary context switches. */
    public long wakeUps() {
        long sum = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                try {
                    sum += status(thread, "voluntary_ctxt_switches:");
                } catch (IOException e) {
                    // A thread may end after it was listed.
                    if (Files.exists(thread)) {
                        throw e;
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sum;
    }

    /** Returns the UDP datagrams that were sent over IPv4 in the network namespace of the process. A run that the kernel segments is one. */
    public long datagramsSent() {
        try {
            List<List<String>> namesAndValues = Files.readAllLines(Path.of("/proc/" + pid + "/net/snmp")).stream()
                    .filter(line -> line.startsWith("Udp:"))
                    .map(line -> List.of(line.split(" ")))
                    .toList();
            return Long.parseLong(
                    namesAndValues.getLast().get(namesAndValues.getFirst().indexOf("OutDatagrams")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long kibibytes(String key) {
        try {
            return status(Path.of("/proc/" + pid), key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long status(Path task, String key) throws IOException {
        for (String line : Files.readAllLines(task.resolve("status"))) {
            if (line.startsWith(key)) {
                return Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        return 0;
    }
}
