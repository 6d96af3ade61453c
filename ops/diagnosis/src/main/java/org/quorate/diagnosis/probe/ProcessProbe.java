package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.host.ProcStat;
import org.quorate.host.ServiceProblem;
import org.quorate.host.ServiceProblemFile;
import org.quorate.posix.process.UnixAccounts;

/** Reads the state of a node's processes. */
final class ProcessProbe {
    private static final Path PROC = Path.of("/proc");
    private static final int SETUID = 04000;

    private ProcessProbe() {}

    static List<ProcessFacts> read(NodePaths nodePaths) {
        Map<String, Long> pids = nodePaths.localNode() != null
                ? nodePaths.localNode().pids().get()
                : ofThisMachine(List.of(ProcessFacts.ENGINE, ProcessFacts.FILES));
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
        String network = ProcAndSysFiles.target(PROC.resolve("self/ns/net"));
        Map<String, Long> pids = new TreeMap<>();
        for (String pid : ProcAndSysFiles.names(PROC)) {
            String name = Character.isDigit(pid.charAt(0)) ? ProcAndSysFiles.text(PROC.resolve(pid, "comm")) : "";
            if (names.contains(name)
                    && isTrusted(PROC.resolve(pid), UnixAccounts.effectiveUser())
                    && List.of("", network).contains(ProcAndSysFiles.target(PROC.resolve(pid, "ns/net")))) {
                pids.put(name, Long.valueOf(pid));
            }
        }
        return pids;
    }

    /**
     * Returns whether root, the given user or the unit of a cluster service has started a process. Any user can choose the name of a
     * process, even that of a setuid program that then becomes root's.
     */
    static boolean isTrusted(Path process, long ownUser) {
        String status = ProcAndSysFiles.text(process.resolve("status"));
        long realUser = ProcAndSysFiles.number(status, "Uid");
        boolean isService = ProcAndSysFiles.text(process.resolve("cgroup"))
                .lines()
                .anyMatch(line -> line.matches("[^/]*/system\\.slice/(corosync|pve-cluster)\\.service"));
        return isService
                || (!status.isEmpty() && (realUser == 0 || realUser == ownUser) && !isSetuid(process.resolve("exe")));
    }

    private static boolean isSetuid(Path program) {
        try {
            return ((int) Files.getAttribute(program, "unix:mode") & SETUID) != 0;
        } catch (IOException hiddenFromThisUser) {
            return false;
        }
    }

    static Optional<ProcessFacts> program(String name, long pid) {
        Path directory = PROC.resolve(Long.toString(pid));
        ProcStat stat = ProcStat.readIfVisible(directory).orElse(null);
        if (stat == null || stat.hasExited()) {
            return Optional.empty();
        }
        String status = ProcAndSysFiles.text(directory.resolve("status"));
        return Optional.of(new ProcessFacts(
                name,
                pid,
                ProcAndSysFiles.text(directory.resolve("cmdline")).contains("org.quorate."),
                stat.isStopped(),
                ProcAndSysFiles.uptimeMs() - ProcStat.TICK_MILLIS * stat.startTicks(),
                ProcAndSysFiles.number(status, "VmRSS"),
                ProcAndSysFiles.number(status, "VmSwap"),
                ProcStat.TICK_MILLIS * stat.cpuTicks(),
                diskStall(name, pid),
                RealTimeProbe.read(Path.of("/"), pid).orElse(null)));
    }

    /** {@link ServiceProbe} reads this file too, but needs systemctl, which may hang on the same disk. */
    private static String diskStall(String name, long pid) {
        String unit = name.equals(ProcessFacts.FILES) ? SystemdUnitFacts.FILES : SystemdUnitFacts.ENGINE;
        return ServiceProblemFile.read(ServiceProblemFile.DIRECTORY, unit)
                .filter(problem -> problem.pid() == pid && problem.code().equals(ServiceProblem.DISK_STALLED))
                .map(ServiceProblem::text)
                .orElse("");
    }
}
