package org.quorate.diagnosis.probe;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.diagnosis.fact.RealTimeFacts;
import org.quorate.host.ProcStat;

/** Reads the kernel's limits on the real-time threads of a process. */
final class RealTimeProbe {
    private static final Pattern RELEASE = Pattern.compile("(\\d+)\\.(\\d+)");
    private static final Pattern ALLOWED_CPUS = Pattern.compile("(?m)^Cpus_allowed:\\s+([0-9a-f,]+)");
    private static final int[] FIRST_RELEASE_WITH_FAIR_SERVER = {6, 12};

    private RealTimeProbe() {}

    /**
     * Returns nothing if the process has no real-time thread, or if the kernel's settings are hidden.
     *
     * @param root the directory that contains {@code proc} and {@code sys}
     */
    static Optional<RealTimeFacts> read(Path root, long pid) {
        Path process = root.resolve("proc/" + pid);
        Path kernel = root.resolve("proc/sys/kernel");
        String runtime = ProcAndSysFiles.text(kernel.resolve("sched_rt_runtime_us"));
        String period = ProcAndSysFiles.text(kernel.resolve("sched_rt_period_us"));
        Matcher release = RELEASE.matcher(ProcAndSysFiles.text(kernel.resolve("osrelease")));
        if (runtime.isEmpty() || period.isEmpty() || !release.lookingAt() || !hasRealTimeThread(process)) {
            return Optional.empty();
        }
        // The directory reveals a backport, but is missing unless debugfs is mounted.
        Path servers = root.resolve("sys/kernel/debug/sched/fair_server");
        int[] version = {Integer.parseInt(release.group(1)), Integer.parseInt(release.group(2))};
        boolean hasFairServer =
                Arrays.compare(version, FIRST_RELEASE_WITH_FAIR_SERVER) >= 0 || Files.isDirectory(servers);
        List<Integer> switchedOff = allowedCpus(process)
                .filter(cpu -> isOnline(root, cpu))
                .filter(cpu -> ProcAndSysFiles.text(servers.resolve("cpu" + cpu, "runtime"))
                        .equals("0"))
                .boxed()
                .toList();
        return Optional.of(
                new RealTimeFacts(Long.parseLong(runtime), Long.parseLong(period), hasFairServer, switchedOff));
    }

    /** The first thread of a JVM only waits, and keeps its ordinary priority. */
    private static boolean hasRealTimeThread(Path process) {
        return ProcAndSysFiles.names(process.resolve("task")).stream()
                .flatMap(thread -> ProcStat.readIfVisible(process.resolve("task", thread)).stream())
                .anyMatch(stat -> stat.realTimePriority() > 0);
    }

    /** The mask can include absent CPUs, whose fair servers were never set up. Only online CPUs have a topology. */
    private static boolean isOnline(Path root, int cpu) {
        return Files.isDirectory(root.resolve("sys/devices/system/cpu/cpu" + cpu, "topology"));
    }

    private static IntStream allowedCpus(Path process) {
        Matcher line = ALLOWED_CPUS.matcher(ProcAndSysFiles.text(process.resolve("status")));
        BigInteger mask = line.find() ? new BigInteger(line.group(1).replace(",", ""), 16) : BigInteger.ZERO;
        return IntStream.range(0, mask.bitLength()).filter(mask::testBit);
    }
}
