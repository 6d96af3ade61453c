package org.quorate.diagnosis.probe;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.CpuAndMemoryFacts;
import org.quorate.diagnosis.fact.RunQueueFacts;
import org.quorate.host.ProcStat;

/** Reads how busy the machine's CPUs are, and which programs keep them busy. */
final class CpuProbe {
    private static final Path PROC = Path.of("/proc");
    private static final int SAMPLE_MS = 1000;
    private static final int MAX_PROGRAMS = 3;

    /** A program with a smaller share is not the cause of an overload. */
    private static final int MIN_PERCENT = 10;

    private static final Pattern UNIT = Pattern.compile("(?m)/([^/\\n]+\\.(?:service|scope))$");

    private record Usage(long pid, String name, long ticks) {}

    private CpuProbe() {}

    static CpuAndMemoryFacts machine(long delayedMs, List<RunQueueFacts.Program> busiest) {
        Path frequency = Path.of("/sys/devices/system/cpu/cpu0/cpufreq");
        LoadAverage load = LoadAverage.read();
        return new CpuAndMemoryFacts(
                Runtime.getRuntime().availableProcessors(),
                load.lastMinute(),
                ProcAndSysFiles.text(frequency.resolve("scaling_governor")),
                ProcAndSysFiles.text(frequency.resolve("scaling_driver")),
                ProcAndSysFiles.number(ProcAndSysFiles.text(PROC.resolve("meminfo")), "MemAvailable"),
                new RunQueueFacts(cpus(), load.runnable(), delayedMs, busiest));
    }

    /** The load is that of the whole kernel, even if this process may use only some CPUs. */
    private static int cpus() {
        long listed = ProcAndSysFiles.text(PROC.resolve("stat"))
                .lines()
                .filter(line -> line.startsWith("cpu") && !line.startsWith("cpu "))
                .count();
        return Math.max((int) listed, Runtime.getRuntime().availableProcessors());
    }

    /** Watches all processes for a second, if the load is such that the machine may be overloaded by the end. */
    static List<RunQueueFacts.Program> busiest() throws InterruptedException {
        int cpus = cpus();
        if (2 * LoadAverage.read().lastMinute() < CpuAndMemoryFacts.OVERLOAD_PER_CPU * cpus) {
            return List.of();
        }
        long beganNanos = System.nanoTime();
        Map<Long, ProcStat> before = otherProcesses();
        Thread.sleep(SAMPLE_MS);
        long elapsedMs = (System.nanoTime() - beganNanos) / 1_000_000;
        return busiest(before, otherProcesses(), cpus * elapsedMs / ProcStat.TICK_MILLIS);
    }

    /** Compares two readings by pid, between which all CPUs together had this many clock ticks. */
    static List<RunQueueFacts.Program> busiest(Map<Long, ProcStat> before, Map<Long, ProcStat> after, long allTicks) {
        Map<String, List<Usage>> byName = new TreeMap<>();
        after.forEach((pid, now) -> {
            ProcStat then = before.get(pid);
            long ticks = now.cpuTicks() - (then != null && then.startTicks() == now.startTicks() ? then.cpuTicks() : 0);
            if (ticks > 0) {
                byName.computeIfAbsent(now.name(), _ -> new ArrayList<>()).add(new Usage(pid, now.name(), ticks));
            }
        });
        return byName.values().stream()
                .map(processes -> program(processes, allTicks))
                .filter(program -> program.percent() >= MIN_PERCENT)
                .sorted(Comparator.comparingInt(RunQueueFacts.Program::percent).reversed())
                .limit(MAX_PROGRAMS)
                .toList();
    }

    private static RunQueueFacts.Program program(List<Usage> processes, long allTicks) {
        Usage top = Collections.max(processes, Comparator.comparingLong(Usage::ticks));
        Matcher unit = UNIT.matcher(ProcAndSysFiles.text(PROC.resolve(Long.toString(top.pid), "cgroup")));
        long ticks = processes.stream().mapToLong(Usage::ticks).sum();
        return new RunQueueFacts.Program(
                top.name,
                processes.size(),
                top.pid,
                unit.find() ? unit.group(1) : "",
                Math.clamp(100 * ticks / allTicks, 0, 100));
    }

    /** This process is left out, because it is busy with the probes at this very moment. */
    private static Map<Long, ProcStat> otherProcesses() {
        Map<Long, ProcStat> processes = new HashMap<>();
        for (String pid : ProcAndSysFiles.names(PROC)) {
            if (Character.isDigit(pid.charAt(0))) {
                ProcStat.readIfVisible(PROC.resolve(pid)).ifPresent(stat -> processes.put(Long.valueOf(pid), stat));
            }
        }
        processes.remove(ProcessHandle.current().pid());
        return processes;
    }
}
