package org.quorate.diagnosis.gather;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.diagnosis.fact.Machine;
import org.quorate.diagnosis.fact.Program;

/** Reads the state of a node's processes, and of the machine that they run on. */
final class ProgramSource {
    private static final Path PROC = Path.of("/proc");
    /** USER_HZ is 100 on every architecture that Quorate runs on. */
    private static final int TICK_MS = 10;

    // These are field numbers in /proc/PID/stat, counted from the state field.
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;
    private static final int START_TICKS = 19;

    private ProgramSource() {}

    static List<Program> read(Site site) {
        Map<String, Long> pids = site.practice() != null
                ? site.practice().pids().get()
                : ofThisMachine(List.of(Program.ENGINE, Program.FILES));
        return pids.entrySet().stream()
                .flatMap(each -> program(each.getKey(), each.getValue()).stream())
                .toList();
    }

    static boolean runs(String name) {
        return !ofThisMachine(List.of(name)).isEmpty();
    }

    /**
     * Returns the pids of the named processes. Processes in containers, which have their own network namespace, are
     * ignored.
     */
    private static Map<String, Long> ofThisMachine(List<String> names) {
        String network = KernelFiles.target(PROC.resolve("self/ns/net"));
        Map<String, Long> pids = new TreeMap<>();
        for (String pid : KernelFiles.names(PROC)) {
            String name = Character.isDigit(pid.charAt(0)) ? KernelFiles.text(PROC.resolve(pid, "comm")) : "";
            if (names.contains(name)
                    && List.of("", network).contains(KernelFiles.target(PROC.resolve(pid, "ns/net")))) {
                pids.put(name, Long.valueOf(pid));
            }
        }
        return pids;
    }

    static Optional<Program> program(String name, long pid) {
        Path directory = PROC.resolve(Long.toString(pid));
        String stat = KernelFiles.text(directory.resolve("stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
        if (fields.length <= START_TICKS || fields[0].equals("Z")) {
            return Optional.empty();
        }
        String status = KernelFiles.text(directory.resolve("status"));
        return Optional.of(new Program(
                name,
                pid,
                KernelFiles.text(directory.resolve("cmdline")).contains("org.quorate."),
                fields[0].equalsIgnoreCase("T"),
                KernelFiles.uptimeMs() - TICK_MS * Long.parseLong(fields[START_TICKS]),
                KernelFiles.number(status, "VmRSS"),
                KernelFiles.number(status, "VmSwap"),
                TICK_MS * (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]))));
    }

    static Machine machine() {
        Path frequency = Path.of("/sys/devices/system/cpu/cpu0/cpufreq");
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                Double.parseDouble(KernelFiles.text(PROC.resolve("loadavg")).split(" ")[0]),
                KernelFiles.text(frequency.resolve("scaling_governor")),
                KernelFiles.text(frequency.resolve("scaling_driver")),
                KernelFiles.number(KernelFiles.text(PROC.resolve("meminfo")), "MemAvailable"));
    }
}
