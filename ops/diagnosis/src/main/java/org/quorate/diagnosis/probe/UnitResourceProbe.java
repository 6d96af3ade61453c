package org.quorate.diagnosis.probe;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.PressureFacts;
import org.quorate.diagnosis.fact.UnitResources;

/** Reads the limits of a service, and what it uses, from its cgroup and from /proc. */
final class UnitResourceProbe {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    private UnitResourceProbe() {}

    static UnitResources read(SystemdUnitProbe.Shown unit) {
        CorosyncSettings shown = unit.properties();
        long memoryLimit = lower(shown.number("MemoryMax"), shown.number("MemoryHigh"));
        if (unit.mainPid() == 0 || !shown.text("ControlGroup").startsWith("/")) {
            return new UnitResources(
                    0, memoryLimit, 0, 0, shown.number("TasksMax"), 0, shown.number("LimitNOFILE"), 0, null);
        }
        Path group = CGROUPS.resolve(shown.text("ControlGroup").substring(1));
        Path process = Path.of("/proc", Long.toString(unit.mainPid()));
        return new UnitResources(
                number(group.resolve("memory.stat"), "anon "),
                memoryLimit,
                number(group.resolve("memory.events"), "oom_kill "),
                number(group.resolve("pids.current"), ""),
                shown.number("TasksMax"),
                ProcAndSysFiles.names(process.resolve("fd")).size(),
                number(process.resolve("limits"), "Max open files +"),
                lower(cpuPercent(group), percent(unit.facts().cpuQuota())),
                pressure(group, ".pressure"));
    }

    static @Nullable PressureFacts machinePressure() {
        return pressure(Path.of("/proc/pressure"), "");
    }

    private static @Nullable PressureFacts pressure(Path directory, String suffix) {
        String cpu = ProcAndSysFiles.text(directory.resolve("cpu" + suffix));
        return cpu.isEmpty()
                ? null
                : new PressureFacts(
                        average(cpu, "some"),
                        average(ProcAndSysFiles.text(directory.resolve("memory" + suffix)), "full"),
                        average(ProcAndSysFiles.text(directory.resolve("io" + suffix)), "full"));
    }

    private static double average(String text, String kind) {
        Matcher line = Pattern.compile(kind + " avg10=(\\d+\\.\\d+)").matcher(text);
        return line.find() ? Double.parseDouble(line.group(1)) : 0;
    }

    /** Converts a unit's own quota below a second, which is known even where the cgroup's files are not. */
    private static long percent(String quota) {
        return quota.matches("\\d{1,3}ms") ? Math.max(1, Long.parseLong(quota.replace("ms", "")) / 10) : 0;
    }

    private static long cpuPercent(Path unit) {
        long lowest = 0;
        for (Path group = unit; group != null && group.startsWith(CGROUPS); group = group.getParent()) {
            String[] quota = ProcAndSysFiles.text(group.resolve("cpu.max")).split(" ", -1);
            if (quota.length == 2 && !quota[0].equals("max")) {
                lowest = lower(lowest, Math.max(1, 100 * Long.parseLong(quota[0]) / Long.parseLong(quota[1])));
            }
        }
        return lowest;
    }

    /** Returns the lower of two limits, of which 0 means none. */
    private static long lower(long one, long other) {
        return one <= 0 || other <= 0 ? Math.max(0, Math.max(one, other)) : Math.min(one, other);
    }

    private static long number(Path file, String label) {
        Matcher line = Pattern.compile("(?m)^" + label + "(\\d{1,18})").matcher(ProcAndSysFiles.text(file));
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }
}
